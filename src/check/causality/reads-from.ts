import type { Access } from './accesses.ts'

/**
 * For each access that is a read, where its value came from: the index of a write, `initial` for the initial value, or
 * `nowhere` if nobody wrote it. The entries of writes are undefined.
 */
export type ReadsFrom = readonly (number | 'initial' | 'nowhere' | undefined)[]

/**
 * The reads-from relation is ambiguous, because a value that was read was written more than once, or was written and is
 * also the initial value. `ambiguous` is the first read of such a value.
 */
export interface AmbiguousReadsFrom {
  readonly ambiguous: Access
  /** A read of a value that nobody wrote, if any. It proves a violation in spite of the ambiguity. */
  readonly thinAirRead: Access | undefined
}

/** Determines which write each read saw, by matching their values. `initial` is the initial value as canonical JSON. */
export const resolveReadsFrom = (accesses: readonly Access[], initial: string): ReadsFrom | AmbiguousReadsFrom => {
  const writers = new Map<string, number[]>()
  for (const [at, { type, key, value }] of accesses.entries()) {
    if (type !== 'write') continue
    const name = JSON.stringify([key, value])
    const known = writers.get(name)
    if (known) known.push(at)
    else writers.set(name, [at])
  }
  let ambiguous: Access | undefined
  const sources = accesses.map(access => {
    if (access.type === 'write') return undefined
    const found = writers.get(JSON.stringify([access.key, access.value])) ?? []
    const possible = found.length + (access.value === initial ? 1 : 0)
    if (possible > 1) ambiguous ??= access
    return possible === 0 ? 'nowhere' : (found[0] ?? 'initial')
  })
  if (ambiguous === undefined) return sources
  return { ambiguous, thinAirRead: accesses[sources.indexOf('nowhere')] }
}

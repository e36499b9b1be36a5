import type { Access } from './accesses.ts'

/**
 * Where the value of each read came from, indexed like the list of accesses. An entry is the index of a write,
 * `initial` for the initial value, or `nowhere` if nobody wrote the value. It is undefined if the access is itself a
 * write.
 */
export type ReadsFrom = readonly (number | 'initial' | 'nowhere' | undefined)[]

/**
 * The result when a read cannot be matched to a single source. Its value was either written more than once, or is both
 * a written value and the initial value. `ambiguous` is the first such read.
 */
export interface AmbiguousReadsFrom {
  readonly ambiguous: Access
  /** A read of a value that nobody wrote, if any. It proves a violation whichever write `ambiguous` saw. */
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

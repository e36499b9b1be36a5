import { groupBy } from '../../kernel/group-by.ts'
import type { Access } from './accesses.ts'
import type { ReadsFrom } from './reads-from.ts'
import { type TransitiveClosure, transitiveClosureOf } from './transitive-closure.ts'

/**
 * A bad pattern: reads and writes that together violate a variant of causal consistency. The names are from Bouajjani,
 * Enea, Guerraoui and Hamza, POPL 2017, table 1, where CO is the causal order, CF the conflict order of writes, and HB
 * one client's happened-before relation.
 */
export interface BadPattern {
  readonly name:
    | 'ThinAirRead'
    | 'CyclicCO'
    | 'WriteCOInitRead'
    | 'WriteCORead'
    | 'CyclicCF'
    | 'WriteHBInitRead'
    | 'CyclicHB'
  readonly accesses: readonly Access[]
}

/**
 * The causal structure of a history. All fields refer to reads and writes by their index in `accesses`. `sources` has
 * the write that each read saw. `causalOrder` is the transitive closure of program order and reads-from, and `preds`
 * lists each access's direct causal predecessors.
 */
export interface Causality {
  readonly accesses: readonly Access[]
  readonly sources: ReadsFrom
  readonly preds: readonly (readonly number[])[]
  readonly causalOrder: TransitiveClosure
}

/** A search for reads and writes that violate causal consistency. It yields now and then to let the caller stop. */
export type BadPatternSearch = Generator<void, BadPattern | undefined, void>

const selectAccesses = (accesses: readonly Access[], ...indexes: readonly number[]): readonly Access[] =>
  indexes.map(index => accesses[index] as Access)

const writesByKey = (accesses: readonly Access[]): ReadonlyMap<string, readonly number[]> =>
  groupBy(
    [...accesses.keys()].filter(at => accesses[at]!.type === 'write'),
    at => accesses[at]!.key,
  )

/** Finds a violation of causal consistency (CC). */
export function* findCausalViolation({ accesses, sources, causalOrder }: Causality): BadPatternSearch {
  const thinAirRead = sources.indexOf('nowhere')
  if (thinAirRead >= 0) return { name: 'ThinAirRead', accesses: selectAccesses(accesses, thinAirRead) }
  if (causalOrder.vertexOnCycle !== undefined)
    return { name: 'CyclicCO', accesses: selectAccesses(accesses, causalOrder.vertexOnCycle) }
  const writes = writesByKey(accesses)
  for (const [read, source] of sources.entries()) {
    if (source === undefined || source === 'nowhere') continue
    yield
    for (const write of writes.get((accesses[read] as Access).key) ?? []) {
      if (write === source || !causalOrder.hasPath(write, read)) continue
      if (source === 'initial') return { name: 'WriteCOInitRead', accesses: selectAccesses(accesses, read, write) }
      if (causalOrder.hasPath(source, write))
        return { name: 'WriteCORead', accesses: selectAccesses(accesses, read, write, source) }
    }
  }
  return undefined
}

/**
 * Finds a violation of causal convergence (CCv), in which the replicas could not agree on one order of conflicting
 * writes. It assumes that `findCausalViolation` has found nothing.
 */
export function* findCausalConvergenceViolation({
  accesses,
  sources,
  preds,
  causalOrder,
}: Causality): BadPatternSearch {
  const writes = writesByKey(accesses)
  const edges = preds.map(before => [...before])
  for (const [read, source] of sources.entries()) {
    if (typeof source !== 'number') continue
    yield
    // Each write of the key in the read's causal past must be ordered before the write that the read saw. Only the
    // causally latest of those writes get an edge, because transitivity covers the rest. An edge for every pair of a
    // read and a write could mean a hundred million edges.
    const latest: number[] = []
    for (const write of (writes.get((accesses[read] as Access).key) ?? []).toReversed()) {
      if (write === source || !causalOrder.hasPath(write, read)) continue
      if (!latest.some(other => causalOrder.hasPath(write, other))) latest.push(write)
    }
    edges[source]?.push(...latest)
  }
  const { vertexOnCycle } = transitiveClosureOf(edges)
  return vertexOnCycle === undefined
    ? undefined
    : { name: 'CyclicCF', accesses: selectAccesses(accesses, vertexOnCycle) }
}

/**
 * Checks causal memory for one client, by looking for a violation in the relation HB of Bouajjani et al. HB is the
 * client's causal past plus the order of writes that its own reads force.
 */
function* findCausalMemoryViolationFor(
  { accesses, sources, preds, causalOrder }: Causality,
  client: number,
): BadPatternSearch {
  const clientAccesses = accesses.flatMap((access, at) =>
    access.client === client && access.op.outcome !== 'unknown' ? [at] : [],
  )
  const past = accesses.map(
    (_, at) =>
      clientAccesses.includes(at) || clientAccesses.some(clientAccess => causalOrder.hasPath(at, clientAccess)),
  )
  const hb = preds.map((before, at) => (past[at] ? before.filter(pred => past[pred]) : []))
  const writes = writesByKey(accesses)
  for (;;) {
    yield
    const closure = transitiveClosureOf(hb)
    if (closure.vertexOnCycle !== undefined)
      return { name: 'CyclicHB', accesses: selectAccesses(accesses, closure.vertexOnCycle) }
    let hasGrown = false
    for (const read of clientAccesses) {
      const source = sources[read]
      if (source === undefined || source === 'nowhere') continue
      for (const write of writes.get((accesses[read] as Access).key) ?? []) {
        if (write === source || !closure.hasPath(write, read)) continue
        if (source === 'initial') return { name: 'WriteHBInitRead', accesses: selectAccesses(accesses, read, write) }
        if (closure.hasPath(write, source)) continue
        hb[source] = [...(hb[source] ?? []), write]
        hasGrown = true
      }
    }
    if (!hasGrown) return undefined
  }
}

/**
 * Finds a violation of causal memory (CM): a client whose reads cannot all be explained by one order of the writes. It
 * assumes that `findCausalViolation` has found nothing.
 */
export function* findCausalMemoryViolation(causality: Causality): BadPatternSearch {
  for (const client of new Set(causality.accesses.map(access => access.client))) {
    const found = yield* findCausalMemoryViolationFor(causality, client)
    if (found !== undefined) return found
  }
  return undefined
}

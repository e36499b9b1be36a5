import { stateShowsFinding } from './state-shows-finding.ts'
import type { StateSpace } from './state-space.ts'
import { nodeIndexOfTransition } from './transitions.ts'

/**
 * In how many distinct orders a lab's requests and messages can happen. `netsplit explore --count` prints this as JSON,
 * so the fields must keep their names.
 */
export interface InterleavingCounts {
  readonly total: number
  /** How many of the interleavings end with the finding. */
  readonly withFinding: number
}

/**
 * A transition on the current path. `node` is the node at which it happens, and `enabled` holds all transitions that
 * were possible at that point.
 */
interface PathEntry {
  readonly transition: number
  readonly node: number
  readonly enabled: ReadonlySet<number>
}

/** A path longer than this is assumed to be infinite, as with replicas that run anti-entropy forever. */
const MAX_PATH_LENGTH = 500

/**
 * Counts the possible interleavings of a run's events, and how many of them show the finding that `space` watches for.
 * Returns null if counting exceeds `maxTransitions` or `MAX_PATH_LENGTH`.
 *
 * Two interleavings count as one if each node sees the same sequence of events in both (Mazurkiewicz, "Trace Theory",
 * 1987).
 */
export const countInterleavings = (space: StateSpace, maxTransitions: number): InterleavingCounts | null => {
  let [total, withFinding, transitionsTaken] = [0, 0, 0]
  const path: PathEntry[] = []
  // Returns whether `path` followed by `transition` is the one order that we count among equivalent orders. When two
  // transitions could swap places, we count the order in which the lower node index goes first. For example, of two
  // independent deliveries to nodes 0 and 1, we count "0, 1" and skip "1, 0".
  const isCanonical = (transition: number, node: number): boolean => {
    for (let index = path.length - 1; index >= 0; index--) {
      const earlier = path[index] as PathEntry
      // Two transitions can swap places if they happen at different nodes and both were enabled at the same time.
      const canSwap = earlier.node !== node && earlier.enabled.has(transition)
      if (!canSwap) return true
      if (earlier.node > node) return false
    }
    return true
  }
  // Counts the runs that continue from `state`. Returns false if it had to give up at a limit.
  const countFrom = (state: Int32Array): boolean => {
    if (++transitionsTaken > maxTransitions || path.length > MAX_PATH_LENGTH) return false
    const successors: [transition: number, state: Int32Array][] = []
    space.expand(state, (transition, after, length) => successors.push([transition, after.slice(0, length)]))
    if (successors.length === 0) {
      total++
      if (stateShowsFinding(space, state)) withFinding++
    }
    const enabled = new Set(successors.map(([transition]) => transition))
    for (const [transition, after] of successors) {
      const node = nodeIndexOfTransition(transition, space.tables)
      if (!isCanonical(transition, node)) continue
      path.push({ transition, node, enabled })
      const isWithinLimits = countFrom(after)
      path.pop()
      if (!isWithinLimits) return false
    }
    return true
  }
  return countFrom(space.start) ? { total, withFinding } : null
}

import type { FindingGracePeriod } from './finding-monitor.ts'
import type { StateSpace } from './state-space.ts'
import { MONITOR_SLOT } from './state-vectors.ts'

/**
 * The most transitions that are simulated within a finding's grace period. Messages take no time in a search, so
 * without a limit, nodes that reply to each other forever would never let the period end.
 */
const MAX_GRACE_PERIOD_TRANSITIONS = 5000

/**
 * Whether the state has the anomaly that is searched for. Some anomalies, such as a lost write, count only if they
 * outlast a grace period (`GRACE_PERIOD_BY_FINDING`).
 *
 * The delay-bounded search passes `isDelayBounded`. If that search may have withheld messages, only anomalies that are
 * reported at once count, because those messages would arrive during the grace period and might repair the state.
 */
export const stateShowsFinding = (space: StateSpace, state: Int32Array, isDelayBounded = false): boolean => {
  const { monitor } = space
  if (monitor.isFound(state[MONITOR_SLOT] as number)) return true
  const { gracePeriod } = monitor
  if (gracePeriod === undefined || (isDelayBounded && space.mayDelayForever)) return false
  return isFoundAtEnd(space, state, gracePeriod) && outlastsGracePeriod(space, state, gracePeriod)
}

/**
 * Whether the finding would be reported if the run ended in this state. Always false if the grace period cannot start
 * yet: servers are still exchanging messages other than heartbeats, or a fault is active and the period
 * `requiresNoFaults`.
 */
const isFoundAtEnd = (space: StateSpace, state: Int32Array, { requiresNoFaults }: FindingGracePeriod): boolean => {
  if ((requiresNoFaults && space.inspector.hasActiveFault(state)) || !space.inspector.isQuiet(state)) return false
  return space.monitor.isFoundAtEnd(state[MONITOR_SLOT] as number, space.inspector.snapshotOf(state))
}

/**
 * Whether the anomaly is still there after the run has continued for its grace period, without delays or new faults.
 *
 * A quiet network does not prove that the anomaly will last, because recovery waits for timers: a restarted Raft server
 * has an empty state machine until a leader tells it what is committed. Only one schedule is followed, because a
 * counterexample needs only one, and the search visits the others.
 */
const outlastsGracePeriod = (space: StateSpace, start: Int32Array, gracePeriod: FindingGracePeriod): boolean => {
  let state = start
  let leftUs = space.lab[gracePeriod.durationField]
  for (let steps = 0; steps < MAX_GRACE_PERIOD_TRANSITIONS; steps++) {
    if (gracePeriod.requiresQuietNetwork && !space.inspector.isQuiet(state)) return false
    const delivered = space.deliverFirst(state)
    if (delivered !== undefined) {
      state = delivered
      continue
    }
    if (!isFoundAtEnd(space, state, gracePeriod)) return false
    const fired = space.fireEarliest(state, leftUs)
    if (fired === undefined) return true
    leftUs -= fired.elapsedUs
    state = fired.state
  }
  return isFoundAtEnd(space, state, gracePeriod)
}

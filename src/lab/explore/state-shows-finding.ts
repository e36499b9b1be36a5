import type { FindingGracePeriod } from './finding-monitor.ts'
import type { StateSpace } from './state-space.ts'
import { FINDING_MONITOR_SLOT } from './state-vectors.ts'

/**
 * The most transitions to simulate during a finding's grace period. Messages take no time in a search, so nodes that
 * reply to each other forever would otherwise never let the period end.
 */
const MAX_GRACE_PERIOD_TRANSITIONS = 5000

/**
 * Whether the state shows the finding that is searched for. Some findings, such as a lost write, count only if they
 * outlast a grace period (`GRACE_PERIOD_BY_FINDING`).
 *
 * Only the delay-bounded search withholds messages. If it may do so, only findings that are already final count,
 * because the message that would repair the anomaly may never arrive.
 */
export const stateShowsFinding = (space: StateSpace, state: Int32Array, isDelayBoundedSearch = false): boolean => {
  const { monitor } = space
  if (monitor.isFound(state[FINDING_MONITOR_SLOT] as number)) return true
  const { gracePeriod } = monitor
  if (gracePeriod === undefined || (isDelayBoundedSearch && space.mayWithholdMessages)) return false
  return isFoundAtEnd(space, state, gracePeriod) && outlastsGracePeriod(space, state, gracePeriod)
}

/**
 * Whether the detector would report the finding if the run ended in this state. Always false while servers exchange
 * messages other than heartbeats, because the cluster may still recover. With `requiresNoFaults`, it is also false
 * during a fault.
 */
const isFoundAtEnd = (space: StateSpace, state: Int32Array, { requiresNoFaults }: FindingGracePeriod): boolean => {
  if ((requiresNoFaults && space.inspector.hasActiveFault(state)) || !space.inspector.isQuiet(state)) return false
  return space.monitor.isFoundAtEnd(state[FINDING_MONITOR_SLOT] as number, space.inspector.clusterViewOf(state))
}

/**
 * Whether the anomaly in the state `start` persists for the grace period, with prompt delivery and no new faults.
 *
 * A quiet network does not prove that the anomaly will last, because recovery waits for timers. For example, a
 * restarted Raft server has an empty state machine until a leader tells it what is committed.
 *
 * This function follows only one order of events. Other orders are left to the search, which goes on to check each
 * successor of `start`.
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

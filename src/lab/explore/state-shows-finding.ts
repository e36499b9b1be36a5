import type { FindingGracePeriod } from './finding-monitor.ts'
import type { StateSpace } from './state-space.ts'
import { FINDING_MONITOR_SLOT } from './state-vectors.ts'

/**
 * The most transitions to simulate while waiting to see whether an anomaly lasts. Messages take no time in a search, so
 * nodes that reply to each other forever would otherwise never let the wait end.
 */
const MAX_GRACE_PERIOD_TRANSITIONS = 5000

/** Whether the detector has reported the finding on the way to this state, so that no later event can retract it. */
export const isFindingAlreadyReported = ({ monitor }: StateSpace, state: Int32Array): boolean =>
  monitor.isFound(state[FINDING_MONITOR_SLOT] as number)

/**
 * Whether the state shows the finding that is searched for. Some findings count only if they last for a while, their
 * grace period: a missing write is not lost if the cluster soon repairs it. For those, this plays the run on from
 * `state`, to see whether the anomaly lasts.
 */
export const stateShowsFinding = (space: StateSpace, state: Int32Array): boolean => {
  if (isFindingAlreadyReported(space, state)) return true
  const { gracePeriod } = space.monitor
  if (gracePeriod === undefined) return false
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
 * Whether the anomaly in the state `start` is still there after `gracePeriod`, the time that the cluster gets to repair
 * it. Plays the run on, with prompt delivery and no new faults. It fires timers too, because a repair may wait for one.
 * For example, a restarted Raft server has an empty state machine until the leader's next heartbeat.
 *
 * This function follows only one order of events. Other orders are left to the search, which goes on to check each
 * successor of `start`.
 */
const outlastsGracePeriod = (space: StateSpace, start: Int32Array, gracePeriod: FindingGracePeriod): boolean => {
  let state = start
  let leftUs = gracePeriod.durationUsOf(space.lab)
  for (let steps = 0; steps < MAX_GRACE_PERIOD_TRANSITIONS; steps++) {
    // A message between servers, other than a heartbeat, would restart the period. Leave that to a later state.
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

import type { FindingGracePeriod } from './finding-monitor.ts'
import type { StateSpace } from './state-space.ts'
import { FINDING_MONITOR_SLOT } from './state-vectors.ts'

/**
 * The most transitions to simulate while waiting to see whether an anomaly lasts. Messages take no time in a search, so
 * nodes that reply to each other forever would otherwise never let the wait end.
 */
const MAX_GRACE_PERIOD_TRANSITIONS = 5000

/** Whether the detector reported the finding on the path to `state`, and no later event can retract the report. */
export const hasDetectorConfirmedFinding = ({ monitor }: StateSpace, state: Int32Array): boolean =>
  monitor.isFound(state[FINDING_MONITOR_SLOT] as number)

/**
 * Whether `state` is a counterexample for the finding that the model checker is looking for. There are two ways to be
 * one:
 * - The finding's detector has already confirmed the finding on the path to `state`.
 * - The finding has a grace period, and `state` has an anomaly that outlasts this period. For example, a write is
 *   missing, and is still missing after the cluster has had time to recover.
 */
export const stateShowsFinding = (space: StateSpace, state: Int32Array): boolean => {
  if (hasDetectorConfirmedFinding(space, state)) return true
  const { gracePeriod } = space.monitor
  if (gracePeriod === undefined) return false
  return isAnomalyPresent(space, state, gracePeriod) && outlastsGracePeriod(space, state, gracePeriod)
}

/**
 * Whether the detector would report the finding if the run ended in this state. Always false while servers exchange
 * messages other than heartbeats, because the cluster may still recover. With `requiresNoFaults`, it is also false
 * during a fault.
 */
const isAnomalyPresent = (space: StateSpace, state: Int32Array, { requiresNoFaults }: FindingGracePeriod): boolean => {
  if ((requiresNoFaults && space.inspector.hasActiveFault(state)) || !space.inspector.isQuiet(state)) return false
  return space.monitor.wouldReportIfRunEnded(
    state[FINDING_MONITOR_SLOT] as number,
    space.inspector.clusterViewOf(state),
  )
}

/**
 * Whether the anomaly in the state `start` lasts for the whole of `gracePeriod`, under the conditions that the period
 * requires. Finds out by continuing the run without message delays or new faults.
 */
const outlastsGracePeriod = (space: StateSpace, start: Int32Array, gracePeriod: FindingGracePeriod): boolean => {
  let state = start
  let leftUs = gracePeriod.durationUsOf(space.lab)
  for (let steps = 0; steps < MAX_GRACE_PERIOD_TRANSITIONS; steps++) {
    // Reject `start` if the grace period requires a quiet network and servers are exchanging more than heartbeats. The
    // search checks the later states separately, once these messages have arrived.
    if (gracePeriod.requiresQuietNetwork && !space.inspector.isQuiet(state)) return false
    const delivered = space.deliverFirst(state)
    if (delivered !== undefined) {
      state = delivered
      continue
    }
    if (!isAnomalyPresent(space, state, gracePeriod)) return false
    // Fire timers too, because a repair may be waiting for one. For example, a restarted Raft server has an empty state
    // machine until the leader's next heartbeat.
    const fired = space.fireEarliest(state, leftUs)
    if (fired === undefined) return true
    leftUs -= fired.elapsedUs
    state = fired.state
  }
  return isAnomalyPresent(space, state, gracePeriod)
}

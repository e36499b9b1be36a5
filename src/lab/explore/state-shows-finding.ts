import type { FindingWait } from './finding-monitor.ts'
import type { StateSpace } from './state-space.ts'
import { MONITOR_SLOT } from './state-vectors.ts'

/**
 * The most transitions that `persistsThroughWait` takes. Messages take no time in a search, so without a limit nodes
 * that reply to each other forever would never let the wait end.
 */
const MAX_WAIT_TRANSITIONS = 5000

/**
 * Whether the state shows the finding, either at once or after the time for which it has to last (`FINDING_WAITS`).
 * If the caller `isDelayBounded` and may have delayed messages, only the former counts, because they would arrive
 * during that time.
 */
export const stateShowsFinding = (space: StateSpace, state: Int32Array, isDelayBounded = false): boolean => {
  const { monitor } = space
  if (monitor.isFound(state[MONITOR_SLOT] as number)) return true
  const { wait } = monitor
  if (wait === undefined || (isDelayBounded && space.mayDelayForever)) return false
  return isFoundAtEnd(space, state, wait) && persistsThroughWait(space, state, wait)
}

/**
 * Whether the finding would be reported if the run ended in this state. False while servers have more than heartbeats
 * in flight or, for a finding that waits `withoutFaults`, while a fault is active.
 */
const isFoundAtEnd = (space: StateSpace, state: Int32Array, { withoutFaults }: FindingWait): boolean => {
  if ((withoutFaults && space.inspector.isFaulty(state)) || !space.inspector.isQuiet(state)) return false
  return space.monitor.isFoundAtEnd(state[MONITOR_SLOT] as number, space.inspector.snapshotOf(state))
}

/**
 * Whether the finding persists when the run continues, without delays or new faults, for as long as the simulator
 * waits before it reports it. A quiet network is not enough, because recovery waits for timers: a restarted Raft
 * server has an empty state machine until a leader tells it what is committed. One schedule is enough, because the
 * search visits the others.
 */
const persistsThroughWait = (space: StateSpace, start: Int32Array, wait: FindingWait): boolean => {
  let state = start
  let leftUs = space.lab[wait.time]
  for (let steps = 0; steps < MAX_WAIT_TRANSITIONS; steps++) {
    if (wait.withoutMessages && !space.inspector.isQuiet(state)) return false
    const delivered = space.deliverFirst(state)
    if (delivered !== undefined) {
      state = delivered
      continue
    }
    if (!isFoundAtEnd(space, state, wait)) return false
    const fired = space.fireEarliest(state, leftUs)
    if (fired === undefined) return true
    leftUs -= fired.elapsedUs
    state = fired.state
  }
  return isFoundAtEnd(space, state, wait)
}

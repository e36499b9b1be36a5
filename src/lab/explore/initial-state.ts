import type { NodeId } from '../../kernel/ids.ts'
import { isAwaitingReply } from '../../kernel/operation.ts'
import { envelopesInFlight } from '../../sim/simulator.ts'
import { toSimulationTimeRange } from '../../sim/timers.ts'
import type { LocalTransitionCache } from './local-transition-cache.ts'
import type { SearchOrigin } from './search-origin.ts'
import { FINDING_MONITOR_SLOT, FIRST_CLIENT_SLOT, NEVER_US, NOW_SLOT, type StateVectorCodec } from './state-vectors.ts'
import { pendingSyncs } from './sync-timers.ts'

/** What `initialStateVectorOf` needs from a `StateSpace` to build a state vector. */
interface StateEncoding {
  readonly localTransitions: LocalTransitionCache
  readonly codec: StateVectorCodec
  /** The clients that make requests, in their order in a state vector. */
  readonly clients: readonly NodeId[]
  /**
   * Whether any node's behaviour depends on its clock (see `Protocol.ignoresClock`). The time is then part of a state.
   */
  readonly isTimed: boolean
  readonly initialMonitorStateId: number
}

/** Describes a timer that fires exactly at `dueUs`, by treating it as set at that time with no delay. */
const timerDueExactlyAt = (dueUs: number) => ({ setUs: dueUs, minUs: 0, maxUs: 0 })

/**
 * Builds the model checker's first state from a simulated run that is paused where the search begins. The result is a
 * vector of integers: an id for each node's own state (`NodeLocalState`), the time left on each timer, and an id for
 * each message in flight.
 */
export const initialStateVectorOf = (
  { spec, run, world, timerRanges }: SearchOrigin,
  { localTransitions, codec, clients, isTimed, initialMonitorStateId }: StateEncoding,
): Int32Array => {
  const localStates: number[] = []
  const timeLeftOnTimersUs: number[] = []
  for (const [index, { id }] of spec.nodes.entries()) {
    const node = world.nodes[id]
    if (node === undefined) continue
    // The model checker has no event for the end of a disk sync, so each unfinished sync becomes a timer.
    const syncTimers = pendingSyncs(world, id)
    const timers = [...node.timers.map(({ name }) => name), ...syncTimers.map(({ timer }) => timer)].sort()
    const { state: protocolState, durableDisk = null, sealCount } = node
    localStates.push(
      localTransitions.internLocalState(index, {
        state: protocolState,
        durable: durableDisk,
        timers,
        syncs: syncTimers.map(({ disk }) => disk),
        sealCount,
      }),
    )
    for (const name of timers) {
      // Work out when the timer can fire. A pending fsync is modelled as a timer that fires when the fsync ends.
      const syncEndUs = syncTimers.find(({ timer }) => timer === name)?.doneUs
      const { setUs, ...delays } = timerRanges.get(`${id} ${name}`) ?? timerDueExactlyAt(syncEndUs ?? world.nowUs)
      const { minUs, maxUs } = toSimulationTimeRange(delays, node.clock.ratePpm)
      const outlastsRun = setUs + minUs > run.constants.lab.untilUs
      const leftUs = (delayUs: number): number => Math.max(0, setUs + delayUs - world.nowUs)
      if (outlastsRun) timeLeftOnTimersUs.push(NEVER_US, NEVER_US)
      else timeLeftOnTimersUs.push(codec.trackOverflow(leftUs(minUs)), Math.min(NEVER_US, leftUs(maxUs)))
    }
  }
  const waiting = clients.map(client => (world.history.some(op => op.client === client && isAwaitingReply(op)) ? 1 : 0))
  const head = new Array<number>(FIRST_CLIENT_SLOT).fill(0)
  head[FINDING_MONITOR_SLOT] = initialMonitorStateId
  // Store the time only if some node reads its clock, so that states can otherwise be equal at different times.
  if (isTimed) head[NOW_SLOT] = codec.trackOverflow(world.nowUs)
  const messages = envelopesInFlight(world).flatMap(
    ({ envelope: { record, content } }) => localTransitions.internMessage(record.from, record.to, content) ?? [],
  )
  return codec.buildStateVector([...head, ...waiting, ...localStates, ...timeLeftOnTimersUs], messages)
}

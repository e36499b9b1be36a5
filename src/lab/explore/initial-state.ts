import type { NodeId } from '../../kernel/ids.ts'
import { isOpen } from '../../kernel/operation.ts'
import { toSimulationTimeRange } from '../../sim/timers.ts'
import type { LocalTransitionCache } from './local-transition-cache.ts'
import { pendingEnvelopes, type SearchOrigin } from './search-origin.ts'
import { NEVER_US, type StateVectorCodec } from './state-vectors.ts'
import { pendingSyncs } from './sync-timers.ts'

/** What `initialStateOf` needs from a `StateSpace` to build a state vector. */
interface StateEncoding {
  readonly localTransitions: LocalTransitionCache
  readonly codec: StateVectorCodec
  /** The clients that make requests, in their order in a state vector. */
  readonly clients: readonly NodeId[]
  /** Whether any node lacks `ignoresClock`, so that the time is part of a state. */
  readonly isTimed: boolean
  /** The `initialStateId` of the `FindingMonitor`. */
  readonly monitorStart: number
}

/** Builds the search's initial state vector from the stopped simulator run at which the search starts. */
export const initialStateOf = (
  { spec, run, world, timerRanges }: SearchOrigin,
  { localTransitions, codec, clients, isTimed, monitorStart }: StateEncoding,
): Int32Array => {
  const localStates: number[] = []
  const windows: number[] = []
  for (const [index, { id }] of spec.nodes.entries()) {
    const node = world.nodes[id]
    if (node === undefined) continue
    const syncs = pendingSyncs(world, id)
    const timers = [...node.timers.map(({ name }) => name), ...syncs.map(({ timer }) => timer)].sort()
    const { state: protocolState, durable = null, sealCount } = node
    localStates.push(
      localTransitions.internLocalState(index, {
        state: protocolState,
        durable,
        timers,
        syncs: syncs.map(({ disk }) => disk),
        sealCount,
      }),
    )
    for (const name of timers) {
      const dueUs = syncs.find(({ timer }) => timer === name)?.doneUs ?? world.nowUs
      const { setUs, ...range } = timerRanges.get(`${id} ${name}`) ?? { minUs: 0, maxUs: 0, setUs: dueUs }
      const { minUs, maxUs } = toSimulationTimeRange(range, node.clock.ratePpm)
      const isNever = minUs > run.setup.lab.untilUs - setUs
      for (const us of [minUs, maxUs]) windows.push(isNever ? NEVER_US : Math.max(0, us + setUs - world.nowUs))
    }
  }
  const waiting = clients.map(client => (world.history.some(op => op.client === client && isOpen(op)) ? 1 : 0))
  const head = [isTimed ? world.nowUs : 0, 0, 0, monitorStart, ...waiting]
  const messages = pendingEnvelopes(world).flatMap(
    ({ message, content }) => localTransitions.internMessage(message.from, message.to, content) ?? [],
  )
  return codec.withMessages([...head, ...localStates, ...windows], messages)
}

import type { NodeId } from '../../kernel/ids.ts'
import { isOpen } from '../../kernel/operation.ts'
import { toRealTimeRange } from '../../sim/timers.ts'
import type { ReactionCache } from './reaction-cache.ts'
import { pendingEnvelopes, type SearchOrigin } from './search-origin.ts'
import { NEVER_US, type StateVectors } from './state-vectors.ts'
import { pendingSyncs } from './sync-timers.ts'

/** How a state space encodes its states. */
interface StateEncoding {
  readonly reactions: ReactionCache
  readonly vectors: StateVectors
  /** The clients that make requests, in the order of their slots. */
  readonly clients: readonly NodeId[]
  /** Whether any node reads its clock, so that the time is part of a state. */
  readonly isTimed: boolean
  readonly monitorStart: number
}

/** Encodes the simulator's world at the origin of a search as a state vector. */
export const initialStateOf = (
  { spec, run, world, ranges }: SearchOrigin,
  { reactions, vectors, clients, isTimed, monitorStart }: StateEncoding,
): Int32Array => {
  const localStates: number[] = []
  const windows: number[] = []
  for (const [index, { id }] of spec.nodes.entries()) {
    const node = world.nodes[id]
    if (node === undefined) continue
    const syncs = pendingSyncs(world, id)
    const timers = [...node.timers.map(({ name }) => name), ...syncs.map(({ timer }) => timer)].sort()
    const { state: protocolState, durable = null, seals } = node
    localStates.push(
      reactions.internLocalState(index, {
        state: protocolState,
        durable,
        timers,
        syncs: syncs.map(({ disk }) => disk),
        seals,
      }),
    )
    for (const name of timers) {
      const dueUs = syncs.find(({ timer }) => timer === name)?.doneUs ?? world.nowUs
      const { setUs, ...range } = ranges.get(`${id} ${name}`) ?? { minUs: 0, maxUs: 0, setUs: dueUs }
      const { minUs, maxUs } = toRealTimeRange(range, node.clock.ratePpm)
      const isNever = minUs > run.setup.lab.untilUs - setUs
      for (const us of [minUs, maxUs]) windows.push(isNever ? NEVER_US : Math.max(0, us + setUs - world.nowUs))
    }
  }
  const waiting = clients.map(client => (world.history.some(op => op.client === client && isOpen(op)) ? 1 : 0))
  const head = [isTimed ? world.nowUs : 0, 0, 0, monitorStart, ...waiting]
  const messages = pendingEnvelopes(world).flatMap(
    ({ message, content }) => reactions.internMessage(message.from, message.to, content) ?? [],
  )
  return vectors.withMessages([...head, ...localStates, ...windows], messages)
}

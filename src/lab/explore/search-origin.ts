import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { Outbox, TimerRange } from '../../kernel/protocol.ts'
import type { SimSpec } from '../../sim/spec.ts'
import type { Envelope, World } from '../../sim/world.ts'
import type { Lab } from '../definition/lab.ts'
import type { RunChoice, RunState } from '../run/run-state.ts'
import { advanceRun, idleRunUntil } from '../run/scheduler.ts'
import { startRun } from '../run/start-run.ts'

/** A run at the moment from which the search branches off. */
export interface SearchOrigin {
  readonly run: RunState
  readonly spec: SimSpec
  readonly world: World
  /**
   * The range of delays with which each timer was last set, by its node's clock, and when that was. The key is the node
   * and the timer's name, joined by a space. The search needs the range, and not just the time that the simulator
   * sampled from it.
   */
  readonly ranges: ReadonlyMap<string, TimerRange & { readonly setUs: number }>
}

/** Runs the lab up to `atUs`, and records the ranges from which its timers were sampled. */
export const createSearchOrigin = (lab: Lab, choice: RunChoice, atUs: number): SearchOrigin => {
  const run = startRun(lab, choice, { judging: false })
  const ranges = new Map<string, TimerRange & { readonly setUs: number }>()
  const { spec } = run.setup
  const observed: RunState = {
    ...run,
    setup: { ...run.setup, spec: { ...spec, nodes: spec.nodes.map(observeTimers) } },
  }
  function observeTimers(node: SimSpec['nodes'][number]): SimSpec['nodes'][number] {
    const { protocol, id } = node
    const onSetTimer = (timer: string, range: TimerRange): void => {
      ranges.set(`${id} ${timer}`, { ...range, setUs: run.world.nowUs })
    }
    return {
      ...node,
      protocol: { ...protocol, on: (state, event, out) => protocol.on(state, event, observingOutbox(out, onSetTimer)) },
    }
  }
  while (advanceRun(observed, atUs) !== undefined);
  idleRunUntil(observed, atUs)
  return { run: { ...observed, setup: run.setup }, spec, world: observed.world, ranges }
}

const observingOutbox = (
  out: Outbox<Json, string>,
  onSetTimer: (timer: string, range: TimerRange) => void,
): Outbox<Json, string> => ({
  send: (to: NodeId, message) => out.send(to, message),
  complete: (request, result) => out.complete(request, result),
  setTimer: (timer, range) => {
    onSetTimer(timer, range)
    out.setTimer(timer, range)
  },
  cancelTimer: timer => out.cancelTimer(timer),
  sync: () => out.sync(),
  note: (text, ...data) => out.note(text, ...data),
  sign: payload => out.sign(payload),
  verify: signed => out.verify(signed),
  seal: (readers, payload) => out.seal(readers, payload),
  open: sealed => out.open(sealed),
})

/** The messages in flight in order of arrival, followed by the held ones. */
export const pendingEnvelopes = ({ queue, held }: World): readonly Envelope[] => [
  ...queue
    .toSorted((a, b) => a.us - b.us || a.seq - b.seq)
    .flatMap(({ due }) => (due.type === 'deliver' ? [due.envelope] : [])),
  ...held.map(({ envelope }) => envelope),
]

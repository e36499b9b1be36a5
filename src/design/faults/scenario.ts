import type { MessageId, NodeId } from '#/engine/kernel/ids.ts'
import type { JsonObject } from '#/engine/kernel/json.ts'
import type { History } from '#/engine/kernel/operation.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import type { MessageRecord, TraceEvent } from '#/engine/kernel/trace.ts'
import type { SimAction } from '#/engine/sim/spec.ts'
import { setupOf } from '../compiling/machine-setup.ts'
import { contentOf, type TracedMessage } from '../compiling/traced-protocol.ts'
import type { Day } from '../reading/demands.ts'
import type { Machine, MachineGroup, Part } from '../reading/parts.ts'
import { type DesignPlan, requestOf } from '../reading/plan.ts'

export interface SendAct {
  readonly act: 'send'
  readonly request: string
  readonly client: NodeId
  /** If false, the request tests only the promises, and is left out of the shares. */
  readonly counted: boolean
  /** It asks for a record that was confirmed at least this long ago, instead of the newest. */
  readonly recordAgeMs?: number
}

export type ScenarioAct = SimAction | SendAct

/** Something to do in a run, and when. The cues in `follows` are armed when it fires, and count time from then. */
export interface Cue {
  readonly when:
    | { readonly afterUs: number }
    /** Once all other work has ended. */
    | { readonly atRest: true }
    | { readonly holds: (event: TraceEvent, history: History) => boolean; readonly repeats?: boolean }
  /** A function gets the event for which the cue has waited. */
  readonly acts: readonly ScenarioAct[] | ((event: TraceEvent) => readonly ScenarioAct[])
  readonly follows?: readonly Cue[]
}

/** A fault that is meant to outlast a limit of the design, such as a queue's deliveries. */
export interface LongFault {
  /** The day that has the same fault, for a shorter time. */
  readonly day: string
  /** As a clause: `db is frozen`. */
  readonly about: string
  readonly forMs: number
  /** After this long, any failover that it sets off is over. */
  readonly settlesMs: number
}

/** With the design, this determines a run. `cues` are added to those of the day's faults. */
export interface Scenario {
  readonly day: Day
  readonly seed: number
  readonly cues: readonly Cue[]
  /** For an aimed run: the ids of the days that have the same faults. A promise that accepts one excuses the run. */
  readonly faultIds?: readonly string[]
  readonly longFault?: LongFault
}

export type DayVerb =
  'crash' | 'destroy' | 'freeze' | 'slow' | 'error' | 'cold' | 'lag' | 'cut' | 'lossy' | 'isolate' | 'outage'

/** The id of the derived day on which a fault strikes these parts or places: `destroy:db`. Users' files have these. */
export const dayIdOf = (verb: DayVerb, ...subjects: readonly (Part | string)[]): string =>
  [verb, ...subjects.map(subject => (typeof subject === 'string' ? subject : subject.name))].join(':')

export const after = (ms: number, ...acts: readonly ScenarioAct[]): Cue => ({ when: { afterUs: msToUs(ms) }, acts })

/** Before the first request. */
export const atStart = (...acts: readonly ScenarioAct[]): Cue => after(1, ...acts)

export const afterEvent = (index: number, acts: readonly ScenarioAct[], ...follows: readonly Cue[]): Cue => ({
  when: { holds: event => event.index >= index },
  acts,
  follows,
})

export type MessageMatcher = (message: MessageRecord, content: TracedMessage | undefined) => boolean

export const sentIn = ({ effects }: TraceEvent, matches: MessageMatcher): readonly MessageId[] =>
  effects.flatMap(effect =>
    effect.type === 'sent' && matches(effect.message, contentOf(effect.message)) ? effect.message.id : [],
  )

/** The moment at which a matching message is sent. */
export const onSending = (matches: MessageMatcher) => ({
  holds: (event: TraceEvent) => sentIn(event, matches).length > 0,
})

/** The moment at which any client gets its answer, or gives up. */
export const ON_COMPLETION: Cue['when'] = { holds: ({ effects }) => effects.some(({ type }) => type === 'completed') }

/** `turn` picks one of the request's clients, round robin. As in `Array.at`, -1 is the last. */
export const send = (plan: DesignPlan, request: string, turn = 0, counted = false): SendAct => {
  const { machines } = requestOf(plan, request).clients
  return { act: 'send', request, client: (machines.at(turn % machines.length) as Machine).id, counted }
}

/** Only the process dies, so its host still refuses connections. */
export const crash = ({ id }: Machine): ScenarioAct => ({ act: 'crash', node: id, refuses: true })

/** The whole machine goes, and nothing answers in its place. */
export const powerOff = ({ id }: Machine): ScenarioAct => ({ act: 'crash', node: id, refuses: false })

export const restart = ({ id }: Machine, disk: 'kept' | 'lost' = 'kept'): ScenarioAct => ({
  act: 'restart',
  node: id,
  disk,
})

export const pause = ({ id }: Machine): ScenarioAct => ({ act: 'pause', node: id })
export const resume = ({ id }: Machine): ScenarioAct => ({ act: 'resume', node: id })

export const drop = (message: MessageId): ScenarioAct => ({ act: 'message', message, do: 'drop' })
export const hold = (message: MessageId): ScenarioAct => ({ act: 'message', message, do: 'hold' })
export const release = (message: MessageId): ScenarioAct => ({ act: 'message', message, do: 'release' })
export const deliver = (message: MessageId): ScenarioAct => ({ act: 'message', message, do: 'deliver' })

/** Sets a machine's options to its usual ones, with these changes. */
export const reconfigure = (plan: DesignPlan, machine: Machine, changes: JsonObject, day?: Day): ScenarioAct => ({
  act: 'configure',
  node: machine.id,
  config: { ...setupOf(plan, machine, day).config, ...changes },
})

const linksBetween = (from: readonly Machine[], to: readonly Machine[]): (readonly [NodeId, NodeId])[] =>
  from.flatMap(a => to.filter(b => b !== a).map(b => [a.id, b.id] as const))

export const setLoss = (from: readonly Machine[], to: readonly Machine[], loss: number): ScenarioAct => ({
  act: 'link',
  links: linksBetween(from, to),
  set: { loss },
})

/** The act that cuts the links, and the one that heals them. */
export const cutAndHeal = (
  from: readonly Machine[],
  to: readonly Machine[],
  { oneWay = false } = {},
): readonly [ScenarioAct, ScenarioAct] => [
  { act: 'cut', from: from.map(({ id }) => id), to: to.map(({ id }) => id), oneWay },
  { act: 'heal', links: [...linksBetween(from, to), ...(oneWay ? [] : linksBetween(to, from))] },
]

/** The machines of a place, and those of all other places. */
export const sidesAround = (plan: DesignPlan, place: string): readonly [readonly Machine[], readonly Machine[]] => {
  const placed = [...plan.machines.values()].filter(machine => machine.place !== undefined)
  return [placed.filter(machine => machine.place === place), placed.filter(machine => machine.place !== place)]
}

/** Null ends the strategy. */
export const setStrategy = ({ machines }: MachineGroup, strategy: string | null): readonly ScenarioAct[] =>
  machines.map(({ id }) => ({ act: 'byzantine', node: id, strategy }))

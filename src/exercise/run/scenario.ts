import type { Day, Fault, MachineFault, MessageFault, Request } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { Exercise } from '../../course/exercises/exercise.ts'
import { formatSuggestion } from '../../kernel/suggestion.ts'

/**
 * A request in a scenario. Its `id` stays the same when the judge shrinks a failing scenario by removing other
 * requests.
 */
export type ScenarioRequest = Request & { readonly id: string }

/**
 * The judge API's `Fault`, plus an internal field. `injectionPointId` pins the fault to one message, or to one action
 * of a machine such as a disk sync, and so makes it deterministic. See `FaultSampler`.
 */
export type PinnableFault = Fault & { readonly injectionPointId?: string }

export const isMessageFault = (fault: PinnableFault): fault is PinnableFault & MessageFault =>
  fault.kind === 'lose' || fault.kind === 'delay' || fault.kind === 'duplicate'

/** True for a crash or pause that follows an action, such as a send or a sync, rather than a fixed time. */
export const strikesAfterMachineAction = (fault: PinnableFault): fault is PinnableFault & MachineFault =>
  'after' in fault

/** A trigger is a message, a machine's action (`after`) or a `world.note` (`when`). Other faults have a fixed time. */
export const waitsForTrigger = (fault: PinnableFault): boolean =>
  isMessageFault(fault) || strikesAfterMachineAction(fault) || 'when' in fault

/** The input of one run: everything that the run depends on besides the code, above all its requests and faults. */
export interface ExerciseScenario {
  readonly seed: number
  /**
   * Data that the exercise generates for this run. The rules and the machines that do not run the solution can read it.
   */
  readonly setup: unknown
  readonly requests: readonly ScenarioRequest[]
  /**
   * The requests that end the run. They are made `settleMs` after the last of the other requests and faults. Shrinking
   * a failing scenario never removes them.
   */
  readonly finalRequests: readonly ScenarioRequest[]
  readonly faults: readonly PinnableFault[]
  /**
   * How long the run waits for `requests` to finish before it leaves them open (default: the exercise's `limitMs`).
   * `finalRequests` then get the same time again.
   */
  readonly limitMs?: number
  /** How long the run goes on after its last request and fault (default: the exercise's `settleMs`). */
  readonly settleMs?: number
}

/** Fills in the defaults of a generated scenario (`Day` is the exercise API's name for one), and adds request ids. */
export const toExerciseScenario = (
  { setup = null, requests, finalRequests = [], faults = [], ...timing }: Day,
  seed: number,
): ExerciseScenario => ({
  seed,
  setup,
  requests: requests.map((request, index) => ({ ...request, id: `r${index}` })),
  finalRequests: finalRequests.map((request, index) => ({ ...request, id: `f${index}` })),
  faults,
  ...(timing.limitMs !== undefined && { limitMs: timing.limitMs }),
  ...(timing.settleMs !== undefined && { settleMs: timing.settleMs }),
})

/**
 * Adds the fault that the learner has injected with a key press. It strikes at `atMs`, and by default only once. A
 * fault that waits for something, such as a send, strikes when that next happens.
 */
export const withLearnerInjectedFault = (
  scenario: ExerciseScenario,
  { fault }: Exercise['keys'][number],
  atMs: number,
): ExerciseScenario => ({
  ...scenario,
  faults: [...scenario.faults, { times: 1, ...fault, atMs, untilMs: Number.MAX_SAFE_INTEGER } as Fault],
})

const REQUIRED_FIELDS: Readonly<Record<Fault['kind'], readonly string[]>> = {
  lose: [],
  delay: [],
  duplicate: [],
  crash: ['machine'],
  pause: ['machine'],
  cut: ['machines'],
  clock: ['machine', 'byMs'],
  'slow-disk': ['machine', 'byMs', 'forMs'],
  event: ['machines', 'type'],
}

/** Describes the first mistake that the exercise's author has made in a scenario, or returns null. */
export const findScenarioProblem = (
  { requests, finalRequests, faults }: ExerciseScenario,
  { machines }: Exercise,
): string | null => {
  const names = [...requests, ...finalRequests].map(({ by }) => by)
  for (const fault of faults) {
    if (!Object.hasOwn(REQUIRED_FIELDS, fault.kind))
      return `There is no fault "${fault.kind}"; ${formatSuggestion(`${fault.kind}`, Object.keys(REQUIRED_FIELDS))}`
    const missing = REQUIRED_FIELDS[fault.kind].find(field => !(field in fault))
    if (missing !== undefined) return `A fault of the kind "${fault.kind}" needs "${missing}"; add it.`
    const { when } = fault
    if (when !== undefined && (typeof when?.note !== 'string' || typeof when.turn !== 'number'))
      return 'The "when" of a fault needs a "note" and a "turn"; add them.'
    const targets = ['machine', 'machines', 'between', 'from', 'to'].flatMap(field => Reflect.get(fault, field) ?? [])
    names.push(...targets.filter(name => when === undefined || !/^\$\d$/.test(name)))
  }
  const unknown = names.map(String).find(name => !Object.hasOwn(machines, name))
  return unknown === undefined
    ? null
    : `There is no machine "${unknown}"; ${formatSuggestion(unknown, Object.keys(machines))}`
}

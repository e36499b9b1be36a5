// A tactic is a kind of remedy. One that does not apply to a design gives null, or a candidate without changes.
// Every tactic is local. None adds a queue, moves work behind the OK, reorders the steps of the business, removes a
// safeguard or lowers a demand, because a file does not say enough about the business to show that this is safe.
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { type DataPromise, isAboutReads } from '../reading/demands.ts'
import { ofKind, type Part } from '../reading/parts.ts'
import { behind, type DesignPlan, requestOf } from '../reading/plan.ts'
import { effectsNamed, readsOf, writesOf } from '../reading/promised-steps.ts'
import { flatten, isCall, isListStep, makesCalls, type Step, savesDuplicates, withAncestors } from '../reading/steps.ts'
import type { DesignChange, Settings } from './apply-changes.ts'

/** The harm that a tactic is asked to remove. */
export interface RemedyInput {
  readonly plan: DesignPlan
  /** The part that is to blame. */
  readonly part: Part
  /** The kinds of request that came to harm. */
  readonly requests: readonly string[]
  /** The steps at which it went wrong, which may belong to another request. */
  readonly blamed: readonly Step[]
  readonly promises: readonly DataPromise[]
}

export interface Candidate {
  /** What to do, as an imperative without a full stop. */
  readonly says: string
  readonly changes: readonly DesignChange[]
  /** The steps that can run more often with it. */
  readonly repeats?: readonly Step[]
  /** The name of a record that the change saves last, so that a failed request may lack it. */
  readonly marker?: string
  /** It is offered only if no other candidate works, even if the others have more side effects. */
  readonly isLastResort?: boolean
}

export type Tactic = (problem: RemedyInput) => Candidate | null
export type Tactics = { readonly [name: string]: Tactic }

/** Rounds up to a number that a person would write: 7, 40, 300, 2300 or 15,000. */
export const roundUp = (value: number): number => {
  const unit = [10_000, 1000, 100, 10].find(power => value >= (power < 1000 ? power : 10 * power)) ?? 1
  return Math.ceil(value / unit) * unit
}

export const onSteps = <Each extends Step>(
  steps: readonly Each[],
  set: Settings | ((step: Each) => Settings),
): readonly DesignChange[] => steps.map(step => ({ step: step.path, set: typeof set === 'function' ? set(step) : set }))

export const onParts = <Each extends Part>(
  parts: readonly Each[],
  set: Settings | ((part: Each) => Settings),
): readonly DesignChange[] =>
  [...new Set(parts)].map(part => ({ part: part.name, set: typeof set === 'function' ? set(part) : set }))

/** `the order and the charge` */
export const namesOf = (steps: readonly Step[]): string =>
  joinWithAnd([...new Set(steps.map(({ name, action }) => `the ${action === 'commit' ? 'transaction' : name}`))])

/** All steps of the requests that came to harm. */
export const stepsOf = ({ plan, requests }: RemedyInput): readonly Step[] =>
  requests.flatMap(name => requestOf(plan, name).allSteps)

export const clientsOf = ({ plan, requests }: RemedyInput) => requests.map(name => requestOf(plan, name).clients)

/** The steps that call the blamed part. A transaction is represented by its commit. */
export const stepsCallingPart = (
  problem: RemedyInput,
  steps: readonly Step[] = [...stepsOf(problem), ...problem.blamed],
): readonly Step[] =>
  [...new Set(steps)].filter(
    step => makesCalls(step) && step.at !== step.runner && (step.at === problem.part || step.target === problem.part),
  )

/** The blamed database, or the one behind the blamed cache. Empty for any other part. */
export const databasesOf = ({ plan, part }: RemedyInput) => ofKind('database', [behind(plan, part)])

/** Sends an idempotency key with every call that leads to these steps, unless it only reads a shared value. */
export const sendKeysTo = (steps: readonly Step[]): readonly DesignChange[] =>
  onSteps(
    flatten(steps)
      .filter(step => step.action !== 'read' || step.record)
      .flatMap(withAncestors)
      .filter(isCall),
    { key: true },
  )

/** Makes these steps safe to repeat, with keys and unique constraints. */
export const makeRepeatable = (steps: readonly Step[]): readonly DesignChange[] => [
  ...sendKeysTo(steps),
  ...onSteps(flatten(steps).filter(savesDuplicates), { unique: null }),
]

/** The steps with the name that `nameIn` picks from each promise. */
export const promisedSteps = (
  { plan, promises }: RemedyInput,
  nameIn: (promise: DataPromise) => string | null,
): readonly Step[] =>
  promises.flatMap(promise => {
    const name = nameIn(promise)
    const lists = requestOf(plan, promise.request).allSteps.filter(step => isListStep(step) && step.name === name)
    return name === null ? [] : [...effectsNamed(plan, promise.request, name), ...lists]
  })

export const promisedReadsOf = ({ plan, promises }: RemedyInput) =>
  promises.filter(isAboutReads).flatMap(each => readsOf(plan, each))

export const promisedWritesOf = (problem: RemedyInput) =>
  promisedReadsOf(problem).flatMap(read => writesOf(problem.plan, read))

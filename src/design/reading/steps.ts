// The steps of a plan. Those of one request form a tree.
import type { DefinitionPath } from '#/engine/lab/definition/lab-error.ts'
import type { App, Balancer, Cache, Database, Part, Provider, Queue } from './parts.ts'

interface StepOf<Action extends string, At extends Part, Target extends Part = At> {
  readonly action: Action
  /** Unique in the plan: `order.charge`. */
  readonly id: string
  readonly request: string
  /** Its position in the file. */
  readonly path: DefinitionPath
  /** The name of the value, record, list or call. */
  readonly name: string
  /** The app that runs the step. */
  readonly runner: App
  /** The part that the runner calls. A group calls none, and has the runner here. */
  readonly at: At
  /** The part that does the work: the database behind a cache, the app behind a balancer, or else `at`. */
  readonly target: Target
  /** False in a job from a queue. */
  readonly isAwaited: boolean
  /** Whether it runs only after another step has failed. */
  readonly isFallback: boolean
  readonly parent: Step | null
  /** The members of a group or a commit, what a called app does, or the job of an `enqueue`. */
  readonly steps: readonly Step[]
  readonly otherwise: readonly Step[]
  readonly timeoutMs: number
  readonly retries: number
  readonly optional: boolean
  readonly breaker: boolean
  /** The step that takes this one back. It is in the plan's `steps`, but in no request's tree. */
  readonly undo: Step | null
  /** Set on an undo and the steps within it: the step that it takes back, and the undo's name in the file. */
  readonly undoes: { readonly step: Step; readonly called: string } | null
}

export interface ReadStep extends StepOf<'read', Database | Cache, Database> {
  readonly primary: boolean
  /** Whether it reads a record that some request saves, rather than a shared value. */
  readonly record: boolean
  readonly stopIfDone: boolean
  /** Null unless a transaction has added this read to check the stock of its `take`. */
  readonly stock: number | null
}

export interface SaveStep extends StepOf<'save', Database | Cache, Database> {
  /** Whether a repeat leaves one record. */
  readonly unique: boolean
  readonly stopIfDone: boolean
}

interface ListStepOf<Action extends string> extends StepOf<Action, Database> {
  /** Whether the change is one operation, rather than a read and a write. */
  readonly atomic: boolean
}

export type ListStep = ListStepOf<'add'> | (ListStepOf<'take'> & { readonly stock: number })

/** The file's verb `call` becomes the action `invoke` if the callee is an app. `key` sends an idempotency key. */
type CallStep = (StepOf<'call', Provider> | StepOf<'invoke', App | Balancer, App>) & { readonly key: boolean }

/**
 * A file has no `sequence`. A `write` through a cache becomes one that ends in `invalidate`, and a transaction becomes
 * one with a `commit` that carries its writes.
 */
type GroupStep = StepOf<'sequence', App> | StepOf<'parallel', App>

export type WriteStep = StepOf<'write', Database>
export type EnqueueStep = StepOf<'enqueue', Queue>

export type Step =
  | ReadStep
  | WriteStep
  | SaveStep
  | ListStep
  | CallStep
  | EnqueueStep
  | StepOf<'invalidate', Cache>
  | StepOf<'commit', Database>
  | GroupStep

export type StepAction = Step['action']
export type StepWith<Action extends StepAction> = Extract<Step, { readonly action: Action }>

export const withAction = <Action extends StepAction>(
  steps: Iterable<Step>,
  action: Action,
): readonly StepWith<Action>[] => [...steps].filter((step): step is StepWith<Action> => step.action === action)

export const isGroup = (step: Step): step is GroupStep => step.action === 'sequence' || step.action === 'parallel'

export const isCall = (step: Step): step is CallStep => step.action === 'call' || step.action === 'invoke'

export const isListStep = (step: Step): step is ListStep => step.action === 'add' || step.action === 'take'

export const readsRecord = (step: Step): boolean => step.action === 'read' && step.record

export const stopsIfDone = (step: Step): boolean =>
  (step.action === 'read' || step.action === 'save') && step.stopIfDone

/** Whether each repeat of the step leaves another record. */
export const savesDuplicates = (step: Step): boolean => step.action === 'save' && !step.unique

/** Whether its calls carry an idempotency key, as those of an undo always do. */
export const sendsKey = (step: Step): boolean => (isCall(step) ? step.key : step.undoes !== null)

/** The initial stock, or null if the step neither takes from one nor checks one. */
export const stockOf = (step: Step): number | null =>
  step.action === 'take' || step.action === 'read' ? step.stock : null

/** Whether it can end a request without any fault, by an empty stock or a decline. */
export const canBeRefused = ({ action, at }: Step): boolean =>
  action === 'take' || (at.kind === 'provider' && at.declinesEvery !== null)

export const handlesFailure = ({ optional, otherwise }: Step): boolean => optional || otherwise.length > 0

export const flatten = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap(step => [step, ...flatten(step.steps), ...flatten(step.otherwise)])

export const ancestorsOf = ({ parent }: Step): readonly Step[] => (parent ? [parent, ...ancestorsOf(parent)] : [])

export const withAncestors = (step: Step): readonly Step[] => [step, ...ancestorsOf(step)]

/** The steps in whose fallbacks this one lies, the nearest first. It runs only if they fail. */
export const failuresBefore = (step: Step): readonly Step[] =>
  withAncestors(step).flatMap(each => (each.parent?.otherwise.includes(each) ? each.parent : []))

const callersIn = (step: Step): readonly Step[] =>
  isGroup(step) ? step.steps.flatMap(member => [member, ...flatten(member.otherwise)].flatMap(callersIn)) : [step]

/** The steps whose calls must fail for a request to reach this step, and then to fail at it. */
export const stepsToFail = (step: Step): readonly Step[] => [step, ...failuresBefore(step)].flatMap(callersIn)

/** Whether a step of a request runs before another. The members of a `parallel` and a topic's apps have no order. */
export const comesBefore = ({ path }: Step, { path: otherPath }: Step): boolean => {
  const depth = path.findIndex((key, index) => key !== otherPath[index])
  if (depth < 0) return path.length < otherPath.length
  const own = path[depth]
  const other = otherPath[depth]
  return other === 'otherwise' || (typeof own === 'number' && own < Number(other) && path[depth - 1] !== 'parallel')
}

/** The first step of a job, which stands for that job. */
export type JobStart = Step & { readonly parent: EnqueueStep }

const isInJobList = (step: Step): step is JobStart =>
  step.parent?.action === 'enqueue' && step.parent.steps.includes(step)

/** The jobs that a step is part of, the innermost first. A topic has one job for each of its apps. */
export const jobsAround = (step: Step): readonly JobStart[] =>
  withAncestors(step)
    .filter(isInJobList)
    .flatMap(({ parent, runner }) => parent.steps.filter(isInJobList).find(first => first.runner === runner) ?? [])

/** The step whose calls carry this one: its transaction's commit, or else itself. */
export const carrierOf = (step: Step): Step =>
  step.parent?.action === 'commit' && step.parent.steps.includes(step) ? step.parent : step

/** Whether it makes calls of its own, with its own timeout and retries. An undo does not count. */
export const makesCalls = (step: Step): boolean => !isGroup(step) && carrierOf(step) === step && step.undoes === null

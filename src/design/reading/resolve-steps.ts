// Turns the steps of a file into the tree of a plan.

import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import { DEFAULTS } from './defaults.ts'
import type { Part } from './parts.ts'
import { behind, consumersOf, type DesignPlan, partOf } from './plan.ts'
import { callsOf, longestWorkMsOf, usualMsOf } from './step-times.ts'
import { isListStep, type ReadStep, type Step, type StepAction } from './steps.ts'
import type { WrittenStep } from './written-steps.ts'
import { actionsIn, databasesOf, fallbackStepsOf, innerStepsOf, isWrite, waitsForCommit } from './written-steps.ts'

type Draft<Each extends Step = Step> = { -readonly [field in keyof Each]: Each[field] }

interface Scope extends Pick<Step, 'request' | 'runner' | 'isAwaited' | 'isFallback' | 'parent'> {
  readonly plan: Pick<DesignPlan, 'design' | 'parts'>
  readonly ids: Set<string>
  /** The names that some request saves. */
  readonly records: ReadonlySet<string>
}

/** An atomic change needs a database that orders its writes, or a list that it can merge. */
const canBeAtomic = (action: StepAction, part: Part): boolean =>
  part.kind === 'database' &&
  (part.replication === 'multi-primary' ? action === 'add' && part.merges : part.replication !== 'leaderless')

const uniqueId = ({ request, ids }: Scope, name: string): string => {
  let id = `${request}.${name}`
  for (let number = 2; ids.has(id); number++) id = `${request}.${name}.${number}`
  ids.add(id)
  return id
}

/** The fields that only this kind of step has, with their defaults. */
const ownFieldsOf = ({ records }: Scope, { definition, name }: WrittenStep, action: StepAction, at: Part) => {
  const { primary = false, stopIfDone = false, unique = true, key = false, atomic = true, stock } = fieldsOf(definition)
  switch (action) {
    case 'read':
      return { primary, stopIfDone, record: records.has(name), stock: null }
    case 'save':
      return { unique, stopIfDone }
    case 'add':
      return { atomic: atomic && canBeAtomic(action, at) }
    case 'take':
      return { atomic: atomic && canBeAtomic(action, at), stock }
    case 'call':
    case 'invoke':
      return { key }
    default:
      return {}
  }
}

/** `referenceErrorsOf` has checked that the kind of `at` suits the action. */
const draftOf = (scope: Scope, written: WrittenStep, action: StepAction, at: Part): Draft => {
  const { definition, path, verb, name } = written
  const { request, runner, isAwaited, isFallback, parent, plan } = scope
  // Repeating a read or a write does no harm, but repeating a call or a message may.
  const defaultRetries = verb === 'call' || verb === 'enqueue' ? 0 : DEFAULTS.step.retries
  return {
    id: uniqueId(scope, name),
    request,
    path,
    action,
    name,
    at,
    target: action === 'invalidate' ? at : behind(plan, at),
    runner,
    isAwaited,
    isFallback,
    parent,
    steps: [],
    otherwise: [],
    timeoutMs: definition.timeoutMs ?? DEFAULTS.step.timeoutMs,
    retries: definition.retries ?? defaultRetries,
    optional: definition.optional ?? false,
    breaker: definition.breaker ?? false,
    undo: null,
    undoes: null,
    ...ownFieldsOf(scope, written, action, at),
  } as Draft
}

/** A default timeout is at least this many times a call's usual time. */
const MIN_TIMEOUT_FACTOR = 3
const TIMEOUT_UNIT_MS = 100

/** A default timeout must not fail a healthy call, or cut short the retries and fallbacks of a called app. */
const defaultTimeoutMsOf = ({ plan }: Scope, step: Step): number => {
  const innerMs = step.action === 'invoke' && step.steps.length > 0 ? longestWorkMsOf(step.target, step.steps) : 0
  const ms = Math.max((MIN_TIMEOUT_FACTOR * usualMsOf(plan, step)) / callsOf(step), innerMs + DEFAULTS.step.timeoutMs)
  return Math.ceil(ms / TIMEOUT_UNIT_MS) * TIMEOUT_UNIT_MS
}

const withTimeout = (scope: Scope, { definition }: WrittenStep, step: Draft): Draft => {
  if (definition.timeoutMs === undefined) step.timeoutMs = defaultTimeoutMsOf(scope, step)
  return step
}

/** A write through a cache. As with Redis, the app commits and then deletes the entry, and can crash in between. */
const writeAside = (scope: Scope, written: WrittenStep, cache: Part): Draft => {
  const group = draftOf(scope, written, 'sequence', scope.runner)
  const member = (action: StepAction, at: Part): Step =>
    withTimeout(scope, written, { ...draftOf({ ...scope, parent: group }, written, action, at), optional: false })
  group.steps = [member('write', behind(scope.plan, cache)), member('invalidate', cache)]
  return group
}

/** Each consumer of the step's queue gets the job's steps. If the step has none, the job is the `rest` of its list. */
const withJob = (scope: Scope, written: WrittenStep, step: Draft, rest: readonly WrittenStep[] = []): Draft => {
  step.steps = (step.action === 'enqueue' ? consumersOf(scope.plan, step.at) : []).flatMap(runner =>
    resolveList(
      { ...scope, parent: step, runner, isAwaited: false },
      written.definition.steps === undefined ? rest : innerStepsOf(written, runner.name),
    ),
  )
  return step
}

/**
 * A transaction becomes a sequence: first the members that do not write, then a commit that carries the writes, and
 * then the deletions from caches. A real database would refuse a duplicate or an empty stock at once, but this one sees
 * no write until the commit. So if another step would run in between, a read checks for that refusal first.
 */
const resolveTransaction = (scope: Scope, transaction: WrittenStep): Draft => {
  const { plan } = scope
  const database = partOf(plan, databasesOf(plan.design, transaction)[0] as string)
  const members = actionsIn(innerStepsOf(transaction))
  const group = draftOf(scope, transaction, 'sequence', scope.runner)
  const inGroup = { ...scope, parent: group }
  // A step that the file does not have gets the transaction's options and path.
  const generated = (member: WrittenStep, action: StepAction, at: Part, fields: Partial<ReadStep> = {}): Draft => {
    const step = draftOf(inGroup, { ...member, definition: transaction.definition, path: transaction.path }, action, at)
    return withTimeout(inGroup, transaction, Object.assign(step, { optional: false }, fields))
  }
  const beforeCommit = members.flatMap((member, index): readonly Step[] => {
    if (!waitsForCommit(member)) return resolveList(inGroup, [member])
    const { stopIfDone = false } = member.definition
    const stock = 'stock' in member.definition ? member.definition.stock : null
    const needsCheck = (stopIfDone || stock !== null) && !members.slice(index).every(waitsForCommit)
    const check = { stopIfDone, stock, primary: true, record: member.verb === 'save' }
    return needsCheck ? [generated(member, 'read', database, check)] : []
  })
  const commit = generated({ ...transaction, name: 'commit' }, 'commit', database)
  const inCommit = { ...scope, parent: commit }
  commit.steps = members.filter(waitsForCommit).map(member => {
    const at = isWrite(member) ? database : partOf(plan, member.at)
    return withJob(inCommit, member, draftOf(inCommit, member, member.verb as StepAction, at))
  })
  const deletions = members
    .filter(({ verb, at }) => verb === 'write' && at !== database.name)
    .map(member => generated(member, 'invalidate', partOf(plan, member.at)))
  group.steps = [...beforeCommit, commit, ...deletions]
  return group
}

/** `rest` are the steps after this one, which an `enqueue` without steps of its own hands over. */
const resolveAction = (scope: Scope, written: WrittenStep, rest: readonly WrittenStep[]): Draft => {
  const { plan } = scope
  const { verb } = written
  if (verb === 'transaction') return resolveTransaction(scope, written)
  const at = written.kind === 'group' ? scope.runner : partOf(plan, written.at)
  if (verb === 'write' && at.kind === 'cache') return writeAside(scope, written, at)
  const step = draftOf(scope, written, verb === 'call' && at.kind !== 'provider' ? 'invoke' : verb, at)
  if (verb === 'enqueue') withJob(scope, written, step, rest)
  else if (step.target.kind === 'app')
    step.steps = resolveList({ ...scope, parent: step, runner: step.target }, innerStepsOf(written))
  return verb === 'parallel' ? step : withTimeout(scope, written, step)
}

const canBeUndone = (step: Step): boolean =>
  ['save', 'call', 'invoke', 'commit'].includes(step.action) || (isListStep(step) && step.atomic)

/** The steps that the undo of a call or a transaction has to take back. It cannot reach those of a job. */
const undoableStepsIn = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap(step => [
    ...(canBeUndone(step) ? [step] : step.action === 'enqueue' ? [] : undoableStepsIn(step.steps)),
    ...undoableStepsIn(step.otherwise),
  ])

/** An undo calls the same part as its step, with an idempotency key, and is retried like a write. */
const undoOf = (scope: Scope, step: Step, called: string, parent: Step): Step => {
  const undo: Draft = {
    ...step,
    id: uniqueId(scope, `${step.name}.${called}`),
    parent,
    otherwise: [],
    retries: Math.max(step.retries, DEFAULTS.step.retries),
    optional: false,
    breaker: false,
    undo: null,
    undoes: { step, called },
  }
  if (undo.action === 'call' || undo.action === 'invoke') undo.key = true
  if (undo.action === 'save') undo.stopIfDone = false
  undo.steps = undoableStepsIn(step.steps)
    .toReversed()
    .map(inner => undoOf(scope, inner, inner.undo?.undoes?.called ?? called, undo))
  return undo
}

export const resolveList = (scope: Scope, [written, ...rest]: readonly WrittenStep[]): readonly Step[] => {
  if (written === undefined) return []
  const step = resolveAction(scope, written, rest)
  const { undo } = written.definition
  if (undo !== undefined) {
    const undone: Draft = written.verb === 'transaction' ? step.steps.find(({ action }) => action === 'commit')! : step
    undone.undo = undoOf(scope, undone, undo, undone)
  }
  step.otherwise = resolveList({ ...scope, parent: step, isFallback: true }, fallbackStepsOf(written))
  const handsOver = written.verb === 'enqueue' && written.definition.steps === undefined
  return handsOver ? [step] : [step, ...resolveList(scope, rest)]
}

// The steps of a file as the tree of a plan.

import { DEFAULTS } from './defaults.ts'
import { type App, behind, type DesignPlan, isListStep, type Part, partOf, type Step, type StepAction } from './plan.ts'
import { callsOf, longestWorkMsOf, usualMsOf } from './step-times.ts'
import { databasesOf, fallbackStepsOf, innerStepsOf, isWrite, usesOutbox, type WrittenStep } from './written-steps.ts'

type Draft = { -readonly [field in keyof Step]: Step[field] }

interface Scope extends Pick<Step, 'request' | 'runner' | 'isAwaited' | 'isFallback' | 'parent'> {
  readonly plan: Pick<DesignPlan, 'design' | 'parts'>
  readonly ids: Set<string>
  /** The names that some request saves. */
  readonly records: ReadonlySet<string>
}

/** One operation needs one order of writes, or a set that can be merged. */
const canBeAtomic = (action: StepAction, part: Part): boolean =>
  part.kind === 'database' &&
  (part.replication === 'multi-primary' ? action === 'add' && part.merges : part.replication !== 'leaderless')

const uniqueId = ({ request, ids }: Scope, name: string): string => {
  let id = `${request}.${name}`
  for (let number = 2; ids.has(id); number++) id = `${request}.${name}.${number}`
  ids.add(id)
  return id
}

const draftOf = (scope: Scope, { definition, path, verb, name }: WrittenStep, action: StepAction, at: Part): Draft => {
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
    key: 'key' in definition && definition.key === true,
    atomic: canBeAtomic(action, at) && !('atomic' in definition && definition.atomic === false),
    stock: 'stock' in definition ? definition.stock : 0,
    primary: 'primary' in definition && definition.primary === true,
    record: action === 'read' && scope.records.has(name),
    stopIfDone: definition.stopIfDone ?? false,
    unique: !('unique' in definition && definition.unique === false),
    undo: null,
    undoes: null,
  }
}

const SLACK = 3
const TIMEOUT_UNIT_MS = 100

/** A timeout that nobody chose must not fail a healthy call, or cut short the retries and fallbacks of a called app. */
const defaultTimeoutMsOf = ({ plan }: Scope, step: Step): number => {
  const { target, steps, action } = step
  const innerMs = action === 'invoke' && steps.length > 0 ? longestWorkMsOf(target as App, steps) : 0
  const ms = Math.max((SLACK * usualMsOf(plan, step)) / callsOf(step), innerMs + DEFAULTS.step.timeoutMs)
  return Math.ceil(ms / TIMEOUT_UNIT_MS) * TIMEOUT_UNIT_MS
}

const withTimeout = (scope: Scope, { definition }: WrittenStep, step: Draft): Draft => {
  if (definition.timeoutMs === undefined) step.timeoutMs = defaultTimeoutMsOf(scope, step)
  return step
}

/** As with Redis, the app commits first and then deletes the entry, and can crash in between. */
const writeAside = (scope: Scope, written: WrittenStep, cache: Part): Draft => {
  const group = draftOf(scope, written, 'sequence', scope.runner)
  const member = (action: StepAction, at: Part): Step =>
    withTimeout(scope, written, { ...draftOf({ ...scope, parent: group }, written, action, at), optional: false })
  group.steps = [member('write', behind(scope.plan, cache)), member('invalidate', cache)]
  return group
}

const withJob = (scope: Scope, written: WrittenStep, step: Draft, rest: readonly WrittenStep[] = []): Draft => {
  step.steps = (step.at.kind === 'queue' ? step.at.consumers : []).flatMap(consumer =>
    resolveList(
      { ...scope, parent: step, runner: partOf(scope.plan, consumer) as App, isAwaited: false },
      written.definition.steps === undefined ? rest : innerStepsOf(written, consumer),
    ),
  )
  return step
}

/**
 * A database sees nothing of a transaction until the commit. A real one would refuse a duplicate or an empty stock at
 * once, so those are also read in their turn if something that cannot be taken back follows.
 */
const resolveTransaction = (scope: Scope, written: WrittenStep): Draft => {
  const { plan } = scope
  const database = partOf(plan, databasesOf(plan.design, written)[0] ?? '')
  const members = innerStepsOf(written)
  const isDeferred = (member: WrittenStep): boolean => isWrite(member) || usesOutbox(member)
  const group = draftOf(scope, written, 'sequence', scope.runner)
  const inner = { ...scope, parent: group }
  const helper = (member: WrittenStep, action: StepAction, at: Part): Draft => {
    const step = draftOf(inner, { ...member, definition: { ...written.definition, stopIfDone: false } }, action, at)
    return Object.assign(step, { optional: false, record: member.verb === 'save', path: written.path })
  }
  const early = members.flatMap((member, index): readonly Step[] => {
    if (!isDeferred(member)) return resolveList(inner, [member])
    const { stopIfDone = false } = member.definition
    const stock = 'stock' in member.definition ? member.definition.stock : 0
    const isChecked = (stopIfDone || stock > 0) && members.slice(index).some(later => !isDeferred(later))
    return isChecked
      ? [
          withTimeout(
            inner,
            written,
            Object.assign(helper(member, 'read', database), { stopIfDone, stock, primary: true }),
          ),
        ]
      : []
  })
  const commit = helper({ ...written, name: 'commit' }, 'commit', database)
  const deferred = { ...scope, parent: commit }
  commit.steps = members
    .filter(isDeferred)
    .map(member =>
      withJob(
        deferred,
        member,
        draftOf(deferred, member, member.verb as StepAction, isWrite(member) ? database : partOf(plan, member.at)),
      ),
    )
  const deletions = members
    .filter(({ verb, at }) => verb === 'write' && at !== database.name)
    .map(member => withTimeout(inner, written, helper(member, 'invalidate', partOf(plan, member.at))))
  group.steps = [...early, withTimeout(inner, written, commit), ...deletions]
  return group
}

/** `rest` are the steps after this one, which an `enqueue` without steps of its own hands over. */
const resolveAction = (scope: Scope, written: WrittenStep, rest: readonly WrittenStep[]): Draft => {
  const { plan } = scope
  const { verb } = written
  if (verb === 'transaction') return resolveTransaction(scope, written)
  const at = verb === 'parallel' ? scope.runner : partOf(plan, written.at)
  if (verb === 'write' && at.kind === 'cache') return writeAside(scope, written, at)
  const step = draftOf(scope, written, verb === 'call' && at.kind !== 'provider' ? 'invoke' : verb, at)
  if (verb === 'enqueue') withJob(scope, written, step, rest)
  else if (step.target.kind === 'app')
    step.steps = resolveList({ ...scope, parent: step, runner: step.target }, innerStepsOf(written))
  return verb === 'parallel' ? step : withTimeout(scope, written, step)
}

const canBeUndone = (step: Step): boolean =>
  ['save', 'call', 'invoke', 'commit'].includes(step.action) || (step.atomic && isListStep(step))

/** What a called app, or a transaction, has to take back: its effects, the last first. Jobs are out of its reach. */
const effectsIn = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap(step => [
    ...(canBeUndone(step) ? [step] : step.action === 'enqueue' ? [] : effectsIn(step.steps)),
    ...effectsIn(step.otherwise),
  ])

/** It goes the way of the step, with a key, and is retried like a write. */
const undoOf = (scope: Scope, step: Step, called: string, parent: Step): Step => {
  const undo: Draft = {
    ...step,
    id: uniqueId(scope, `${step.name}.${called}`),
    parent,
    otherwise: [],
    retries: Math.max(step.retries, DEFAULTS.step.retries),
    optional: false,
    breaker: false,
    key: true,
    stopIfDone: false,
    undo: null,
    undoes: { step, called },
  }
  undo.steps = effectsIn(step.steps)
    .toReversed()
    .map(inner => undoOf(scope, inner, inner.undo?.undoes?.called ?? called, undo))
  return undo
}

export const resolveList = (scope: Scope, [written, ...rest]: readonly WrittenStep[]): readonly Step[] => {
  if (written === undefined) return []
  const step = resolveAction(scope, written, rest)
  const { undo } = written.definition
  const undone: Draft = step.steps.find(({ action }) => action === 'commit' && written.verb === 'transaction') ?? step
  if (undo !== undefined) undone.undo = undoOf(scope, undone, undo, undone)
  step.otherwise = resolveList({ ...scope, parent: step, isFallback: true }, fallbackStepsOf(written))
  const handsOver = written.verb === 'enqueue' && written.definition.steps === undefined
  return handsOver ? [step] : [step, ...resolveList(scope, rest)]
}

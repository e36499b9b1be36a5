// Whether the parts of a design fit together. Every error is reported, and not only the first.
import { joinWithAnd, joinWithOr } from '#/engine/kernel/join-words.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { formatSuggestion } from '#/engine/kernel/suggestion.ts'
import { type DefinitionPath, LabError } from '#/engine/lab/definition/lab-error.ts'
import { hasNoPrimary, hasPrimaryAndReplicas, replicates, replicationOf } from './parts.ts'
import { type DesignPlan, partsOfKind, stepsThat } from './plan.ts'
import { planOf } from './resolve-plan.ts'
import type { Design, PartDefinition } from './schema.ts'
import { isListStep, type ReadStep, type SaveStep, type Step, savesDuplicates, stockOf, stopsIfDone } from './steps.ts'
import {
  allWrittenSteps,
  CALL_OPTIONS,
  databasesOf,
  innerStepsOf,
  isInTransaction,
  type StepVerb,
  usesOutbox,
  type WrittenAction,
  type WrittenStep,
  waitsForCommit,
} from './written-steps.ts'

type Kind = PartDefinition['kind']

export const errorIf = (isWrong: unknown, path: DefinitionPath, message: string): readonly LabError[] =>
  isWrong ? [new LabError(path, message)] : []

/** An error for each message that is there. Callers write `isWrong && 'message'`. */
export const errorsAt = (
  path: DefinitionPath,
  messages: readonly (string | false | undefined)[],
): readonly LabError[] => messages.flatMap(message => (message ? new LabError(path, message) : []))

export const nameErrors = (
  what: string,
  name: string,
  known: readonly string[],
  path: DefinitionPath,
): readonly LabError[] =>
  known.includes(name) ? [] : [new LabError(path, `there is no ${what} "${name}"; ${formatSuggestion(name, known)}`)]

export const partErrors = (
  { parts }: Design,
  name: string,
  kinds: readonly Kind[],
  path: DefinitionPath,
): readonly LabError[] => {
  const kind = lookup(parts, name)?.kind
  if (kind === undefined) return nameErrors('part', name, Object.keys(parts), path)
  return errorIf(
    !kinds.includes(kind),
    path,
    `"${name}" is of the kind ${kind}; name a part of the kind ${joinWithOr(kinds)}.`,
  )
}

const TARGET_KINDS: { readonly [kind in Kind]?: readonly Kind[] } & { readonly [verb in StepVerb]: readonly Kind[] } = {
  clients: ['balancer', 'app'],
  balancer: ['app'],
  cache: ['database'],
  queue: ['app'],
  read: ['database', 'cache'],
  write: ['database', 'cache'],
  save: ['database', 'cache'],
  add: ['database'],
  take: ['database'],
  call: ['provider', 'app', 'balancer'],
  enqueue: ['queue'],
  parallel: [],
  transaction: [],
}

const targetsOf = (part: PartDefinition): readonly string[] => {
  if (part.kind === 'cache') return [part.of]
  return 'to' in part ? [part.to].flat() : []
}

const memberErrors = (member: WrittenStep): readonly LabError[] => {
  const { kind, verb, path, definition } = member
  const option = waitsForCommit(member) && CALL_OPTIONS.find(word => word in definition)
  const writesBack = 'atomic' in definition && definition.atomic === false
  return errorsAt(path, [
    kind === 'group' && `a transaction cannot hold a step "${verb}"; move it out.`,
    option && `the commit carries this step; give "${option}" to the whole transaction.`,
    writesBack && 'a write in a transaction is one operation; leave out "atomic", or move the step out.',
  ])
}

const transactionErrors = (design: Design, transaction: WrittenStep): readonly LabError[] => {
  const databases = databasesOf(design, transaction)
  const own = errorsAt(transaction.path, [
    databases.length === 0 && 'this transaction writes nothing; add a write, or take its steps out of it.',
    databases.length > 1 &&
      `a transaction covers one database, and this one writes to ${joinWithAnd(databases)}; move the others' steps out of it.`,
  ])
  return [...own, ...innerStepsOf(transaction).flatMap(memberErrors)]
}

const jobErrors = (design: Design, step: WrittenAction): readonly LabError[] => {
  const { at, path, definition } = step
  const queue = lookup(design.parts, at)
  const consumers = queue ? targetsOf(queue) : []
  const named = Array.isArray(definition.steps) ? [] : Object.keys(definition.steps ?? {})
  const group = path.at(-2)
  const handsOverInGroup = (group === 'parallel' || group === 'transaction') && definition.steps === undefined
  return [
    ...named.flatMap(app =>
      consumers.length > 0 ? nameErrors(`consumer of "${at}" called`, app, consumers, [...path, 'steps', app]) : [],
    ),
    ...errorsAt(path, [
      handsOverInGroup && `within "${group}", an "enqueue" cannot hand over the remaining steps; give it "steps".`,
      usesOutbox(step) &&
        !isInTransaction(path) &&
        'an outbox is written in a transaction; put this step into one, together with the write that it belongs to.',
    ]),
  ]
}

const stepErrors = (design: Design, step: WrittenStep): readonly LabError[] => {
  if (step.kind === 'group') return step.verb === 'transaction' ? transactionErrors(design, step) : []
  const { verb, at, path, definition } = step
  return [
    ...partErrors(design, at, TARGET_KINDS[verb], path),
    ...(verb === 'enqueue' ? jobErrors(design, step) : []),
    ...errorIf(
      verb === 'call' && definition.steps && lookup(design.parts, at)?.kind === 'provider',
      [...path, 'steps'],
      `"${at}" is a provider, which runs no steps; make it an app, or leave out "steps".`,
    ),
  ]
}

/** Names that lead to no part, or to the wrong kind. `planOf` may be called only if there are none. */
export const referenceErrorsOf = (design: Design): readonly LabError[] => [
  ...Object.entries(design.parts).flatMap(([name, part]) =>
    targetsOf(part).flatMap(target => partErrors(design, target, TARGET_KINDS[part.kind] ?? [], ['parts', name])),
  ),
  ...Object.entries(design.requests).flatMap(([name, { from }]) =>
    partErrors(design, from, ['clients'], ['requests', name, 'from']),
  ),
  ...allWrittenSteps(design).flatMap(step => stepErrors(design, step)),
]

/** A list cannot share its name with another kind of value, and a database that merges holds nothing but lists. */
const listErrors = (plan: DesignPlan, step: Step): readonly LabError[] => {
  const { action, name, at, target, path } = step
  if ((action === 'write' || action === 'save') && target.kind === 'database' && target.merges)
    return [new LabError(path, `only lists can be merged; ${action} this elsewhere, or leave out "conflicts".`)]
  const list = [...plan.steps.values()].find(each => isListStep(each) && each.name === name)
  if (list === undefined || !(isListStep(step) || action === 'write')) return []
  return errorIf(
    list.action !== action || list.at !== at || stockOf(list) !== stockOf(step),
    path,
    `"${list.request}" uses "${name}" differently; rename it, or make the steps alike.`,
  )
}

/** A unique constraint belongs to the table, so all the steps that save a record there have to agree on it. */
const recordErrors = (plan: DesignPlan, { name, target, unique, path }: SaveStep): readonly LabError[] =>
  errorIf(
    unique && stepsThat(plan, 'save', name).some(each => each.target === target && !each.unique),
    path,
    `another step saves "${name}" in "${target.name}" with "unique: false"; give that to both or to neither.`,
  )

/** The reads that a transaction adds are exempt. They can be told by having the transaction's own path. */
const readErrors = ({ primary, at, path, parent }: ReadStep): readonly LabError[] =>
  errorIf(
    primary && parent?.path !== path && !hasPrimaryAndReplicas(at) && replicationOf(at) !== 'single',
    path,
    `"primary" needs a database with a primary and replicas, which "${at.name}" is not; change "at", or leave it out.`,
  )

/** The feature of a step that works only if the database puts its writes in one order, in the words of the error. */
const featureNeedingOrder = (step: Step): string | null => {
  const { action, undo } = step
  if (action === 'commit') return 'a transaction'
  if (action === 'save' && step.stopIfDone) return '"stopIfDone" on a save'
  if (savesDuplicates(step)) return '"unique: false"'
  return isListStep(step) && undo !== null ? `"undo" on this ${action}` : null
}

const optionErrors = (step: Step): readonly LabError[] => {
  const { action, target, path, name, undo } = step
  const feature = featureNeedingOrder(step)
  const isUnordered = replicates('leaderless', 'multi-primary')(target)
  const undoesWriteBack = isListStep(step) && undo !== null && !step.atomic && !hasNoPrimary(target)
  const checksUnsavedRecord = action === 'read' && step.stopIfDone && !step.record
  const stopsAtDuplicate = savesDuplicates(step) && stopsIfDone(step)
  return errorsAt(path, [
    isUnordered &&
      feature !== null &&
      `${feature} needs a database that puts its writes in one order, which "${target.name}" does not; change its replication.`,
    undoesWriteBack && 'only an atomic step can be undone; leave out "atomic" or "undo".',
    checksUnsavedRecord && `no step saves "${name}", so it is never there; add a step "save: ${name}".`,
    stopsAtDuplicate && '"stopIfDone" on a save rests on a unique constraint; put it on a "read" before the save.',
  ])
}

const databaseErrors = (plan: DesignPlan): readonly LabError[] =>
  partsOfKind(plan, 'database').flatMap(part => {
    const { name, reads, replication, capacity } = part
    const hasBoth = 'messagesPerS' in (plan.design.parts[name] ?? {})
    return [
      ...errorIf(
        reads === 'any' && replication === 'split',
        ['parts', name, 'reads'],
        'the machines of a split database are not copies; leave this out.',
      ),
      ...errorIf(
        capacity?.counts === 'queries' && (hasBoth || !(replication === 'single' || hasPrimaryAndReplicas(part))),
        ['parts', name, 'queriesPerS'],
        `this does not go with ${hasBoth ? '"messagesPerS"' : `${replication} replication`}; give only "messagesPerS".`,
      ),
    ]
  })

export const designErrorsOf = (design: Design): readonly LabError[] => {
  const dangling = referenceErrorsOf(design)
  if (dangling.length > 0) return dangling
  const plan = planOf(design)
  return [
    ...[...plan.requests.values()]
      .flatMap(({ allSteps }) => allSteps)
      .flatMap(step => [
        ...listErrors(plan, step),
        ...(step.action === 'save' ? recordErrors(plan, step) : []),
        ...(step.action === 'read' ? readErrors(step) : []),
        ...optionErrors(step),
      ]),
    ...databaseErrors(plan),
    ...Object.keys(design.distances ?? {}).flatMap(pair =>
      pair.split('|').flatMap(place => nameErrors('place', place, plan.places, ['distances', pair])),
    ),
  ]
}

export const throwFirst = ([error]: readonly LabError[]): void => {
  if (error !== undefined) throw error
}

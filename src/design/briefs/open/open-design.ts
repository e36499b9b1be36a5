// Applies the choices of an open brief to its design. The result is always valid, because a change that conflicts with
// the others is left out, with its reason.

import { applyChanges, type DesignChange } from '#/design/changing/apply-changes.ts'
import type { Design } from '#/design/reading/schema.ts'
import { designErrorsOf } from '#/design/reading/validate-design.ts'
import {
  allWrittenSteps,
  CALL_OPTIONS,
  isInTransaction,
  isSamePath,
  pathAfter,
  type WrittenStep,
} from '#/design/reading/written-steps.ts'
import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import { LabError } from '#/engine/lab/definition/lab-error.ts'
import { capitalise } from '#/engine/lab/story/sentence.ts'
import type { Decision } from '../brief-schema.ts'
import { type RowKind, stepIdOf } from './subject.ts'

/** A decision that does not have its first value. */
export interface ChosenChange {
  readonly id: string
  readonly row: NonNullable<Decision['row']>
  readonly changes: readonly DesignChange[]
}

export interface OpenDesign {
  readonly design: Design
  /** Why a decision does nothing in this design, by its id. */
  readonly idle: ReadonlyMap<string, string>
}

const changesOf = (chosen: readonly ChosenChange[]): readonly DesignChange[] => chosen.flatMap(({ changes }) => changes)

/**
 * The order in which changes are applied. The settings of steps come first, because a transaction may take them over.
 * Then steps become jobs, in the order in which they run, so that "the rest" includes the later jobs. Parts come last,
 * because a job may have added them.
 */
const inOrder = (original: Design, chosen: readonly ChosenChange[]): readonly ChosenChange[] => {
  const moved = applyChanges(original, changesOf(chosen.filter(({ row }) => row.kind === 'move')))
  const stepIds = allWrittenSteps(moved).map(stepIdOf)
  return [
    ...chosen.filter(({ row }) => stepIds.includes(row.subject) && row.kind !== 'when'),
    ...stepIds.flatMap(id => chosen.filter(({ row }) => row.subject === id && row.kind === 'when')),
    ...chosen.filter(({ row }) => !stepIds.includes(row.subject)),
  ]
}

const tryChanges = (original: Design, chosen: readonly ChosenChange[]): Design | LabError => {
  try {
    const design = applyChanges(original, changesOf(chosen))
    return designErrorsOf(design)[0] ?? design
  } catch (error) {
    if (error instanceof LabError) return error
    throw error
  }
}

const whyIdleAtStep = (steps: readonly WrittenStep[], step: WrittenStep, kind: RowKind): string | undefined => {
  const isCommitted = isInTransaction(step.path)
  const path = isCommitted ? step.path.slice(0, -2) : step.path
  if (kind === 'undo' && !steps.some(other => isSamePath(other.path, pathAfter(path))))
    return 'No step follows this one in its service or job, so nothing can start the undo.'
  return isCommitted && step.verb === 'enqueue' && (kind === 'timeout' || CALL_OPTIONS.includes(kind))
    ? 'The job is stored with the write, so only the settings of that step count.'
    : undefined
}

/** Why a valid change has no effect in this design. Undefined if it has one. */
export const whyIdle = (design: Design, { subject, kind }: ChosenChange['row']): string | undefined => {
  const steps = allWrittenSteps(design)
  const step = steps.find(each => stepIdOf(each) === subject)
  if (step) return whyIdleAtStep(steps, step, kind)
  if (!Object.hasOwn(design.parts, subject)) return `The design has no part "${subject}".`
  const isSingle = (kind === 'replication' || kind === 'reads') && (fieldsOf(design.parts[subject]).count ?? 1) === 1
  return isSingle ? 'With one machine, there is no replica.' : undefined
}

/** Takes the changes one by one, and returns the reasons against those that cannot be made. */
const conflictsOf = (original: Design, chosen: readonly ChosenChange[]): Map<string, string> => {
  const conflicts = new Map<string, string>()
  const accepted: ChosenChange[] = []
  for (const change of chosen) {
    const result = tryChanges(original, [...accepted, change])
    if (result instanceof LabError) conflicts.set(change.id, capitalise(result.message))
    else accepted.push(change)
  }
  return conflicts
}

export const openDesignOf = (original: Design, chosen: readonly ChosenChange[]): OpenDesign => {
  const ordered = inOrder(original, chosen)
  const whole = tryChanges(original, ordered)
  const idle = whole instanceof LabError ? conflictsOf(original, ordered) : new Map<string, string>()
  const withoutIdle = (): Design =>
    idle.size === 0 ? (whole as Design) : applyChanges(original, changesOf(ordered.filter(({ id }) => !idle.has(id))))
  const valid = withoutIdle()
  for (const { id, row } of ordered) {
    const reason = idle.get(id) ?? whyIdle(valid, row)
    if (reason !== undefined) idle.set(id, reason)
  }
  return { design: withoutIdle(), idle }
}

// Remedies for requests that are left half done.
import { valueAt } from '#/engine/kernel/fields-of.ts'
import type { DataPromise } from '../reading/demands.ts'
import {
  canBeRefused,
  carrierOf,
  comesBefore,
  flatten,
  handlesFailure,
  type SaveStep,
  type Step,
  stopsIfDone,
  withAction,
  withAncestors,
} from '../reading/steps.ts'
import { isInTransaction, isSamePath, pathAfter } from '../reading/written-steps.ts'
import type { DesignChange } from './apply-changes.ts'
import {
  type Candidate,
  makeRepeatable,
  namesOf,
  onSteps,
  promisedReadsOf,
  promisedSteps,
  promisedWritesOf,
  type RemedyInput,
  stepsOf,
  type Tactic,
  type Tactics,
} from './tactic.ts'

const wantedNameIn = (promise: DataPromise): string | null => {
  if ('has' in promise) return promise.has
  if ('keeps' in promise) return promise.keeps
  return 'withinStock' in promise ? promise.withinStock : null
}

/** The steps that the promises name under `every`. */
const triggersOf = (problem: RemedyInput) =>
  promisedSteps(problem, promise => ('every' in promise ? promise.every : null))

/** The steps whose effect has to be there in the end. */
const wantedOf = (problem: RemedyInput): readonly Step[] => [
  ...promisedSteps(problem, wantedNameIn),
  ...promisedWritesOf(problem),
]

/** Whether the file has one step directly after the other. */
const areNeighbours = (first: Step, second: Step): boolean =>
  comesBefore(first, second) && isSamePath(pathAfter(first.path), second.path)

/** The transaction gets the options of the first write, but must not cut the timeout of the second. */
const joinWrites = (first: Step, { path, timeoutMs }: Step): readonly DesignChange[] => [
  ...onSteps(timeoutMs > first.timeoutMs ? [first] : [], { timeoutMs }),
  { step: path, commitWith: first.path },
]

/** The save of the marker, which is the record that made a `stopIfDone` end a repeat. */
const markerOf = (problem: RemedyInput): SaveStep | undefined =>
  withAction(stepsOf(problem), 'save').find(({ name }) =>
    problem.blamed.some(step => stopsIfDone(step) && step.name === name),
  )

/**
 * Whether it is harmless if `work` happens without the marker. The marker must lock nothing and be read only to stop a
 * repeat, the request's real record must be in another database by then, and nothing in `work` may be refused.
 */
const isMereMarker = (problem: RemedyInput, marker: SaveStep, work: readonly Step[]): boolean =>
  !marker.stopIfDone &&
  !marker.undo &&
  [...problem.plan.steps.values()].every(step => step === marker || step.name !== marker.name || stopsIfDone(step)) &&
  stepsOf(problem).some(
    step => step.action === 'save' && step.target !== marker.target && areNeighbours(step, marker),
  ) &&
  work.every(({ action }) => action === 'enqueue') &&
  !flatten(work).some(canBeRefused)

const commitTogether = (problem: RemedyInput): Candidate => {
  const pair = [triggersOf(problem)[0] ?? markerOf(problem), wantedOf(problem)[0]].filter(step => step !== undefined)
  const [first, second] = pair.map(carrierOf).sort((a, b) => (comesBefore(a, b) ? -1 : 1))
  const fits =
    first &&
    second &&
    areNeighbours(first, second) &&
    first.target.kind === 'database' &&
    first.target === second.target &&
    // A transaction fails as a whole, so a step that joins one would lose its handling, or impose it on the others.
    ![first, second].some(handlesFailure) &&
    !second.undo &&
    !second.breaker
  return {
    says: 'Make both writes in one transaction',
    changes: fits ? joinWrites(first, second) : [],
  }
}

/** Moves a marker behind the work that it stands for, so that an interrupted request does not look finished. */
const recordLast: Tactic = problem => {
  const marker = markerOf(problem)
  const steps = stepsOf(problem)
  if (marker === undefined) return null
  const wanted = wantedOf(problem).flatMap(withAncestors)
  const later = steps.filter(step => step.parent === marker.parent && comesBefore(marker, step))
  const last = later.findLast(step => wanted.includes(step))
  if (last === undefined) return null
  // Whatever follows an `enqueue` without steps is its job, and so comes after the OK.
  if (last.action === 'enqueue' && valueAt(problem.plan.design, [...last.path, 'steps']) === undefined) return null
  const work = later.slice(0, later.indexOf(last) + 1)
  const guarded = steps.filter(
    step => comesBefore(step, marker) && problem.blamed.some(check => comesBefore(check, step)),
  )
  const repeats = [...guarded, ...work]
  return {
    says: `If the ${marker.name} only marks the work as done, save it last, and make the work safe to repeat`,
    repeats,
    ...(isMereMarker(problem, marker, work) && { marker: marker.name }),
    changes: [...makeRepeatable(repeats), { step: marker.path, moveTo: 'after', other: last.path }],
  }
}

export const ATOMICITY_TACTICS = {
  commitTogether,
  loseTogether: problem => ({
    ...commitTogether(problem),
    says: 'Make both writes in one transaction, which can still be lost, but only as a whole',
  }),
  outbox: problem => {
    const followsWrite = (enqueue: Step): boolean => {
      const before = stepsOf(problem).filter(step => areNeighbours(step, enqueue))
      return (
        before.some(step => step.target.kind === 'database' && step.action !== 'read') && !before.some(handlesFailure)
      )
    }
    const enqueue = [...problem.blamed, ...wantedOf(problem), ...promisedReadsOf(problem)]
      .flatMap(withAncestors)
      .filter(step => step.action === 'enqueue' && carrierOf(step) === step && step.otherwise.length === 0)
      .find(step => isInTransaction(step.path) || followsWrite(step))
    return {
      says: 'Store the job in an outbox, in the transaction of the write, and make it safe to repeat',
      repeats: enqueue?.steps ?? [],
      changes: enqueue ? [...makeRepeatable([enqueue]), { step: enqueue.path, defer: 'outbox', withRest: false }] : [],
    }
  },
  undoEarlier: problem => {
    // A job must not delete a record for which its client already has an OK.
    const undoable = triggersOf(problem).filter(
      step => step.undo === null && carrierOf(step) === step && (step.isAwaited || step.action !== 'save'),
    )
    return {
      says: `Undo ${namesOf(undoable)} after a refusal`,
      changes: stepsOf(problem).some(canBeRefused) ? onSteps(undoable, { undo: 'cancellation' }) : [],
    }
  },
  recordLast,
} satisfies Tactics

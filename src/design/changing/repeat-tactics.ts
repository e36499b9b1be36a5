// Remedies for work that is done twice, and for jobs that are delivered too soon or too seldom.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { sum } from '#/engine/kernel/sum.ts'
import type { Part } from '../reading/parts.ts'
import { longestWorkMsOf, usualMsOf } from '../reading/step-times.ts'
import { comesBefore, jobsAround, type Step, savesDuplicates, withAction, withAncestors } from '../reading/steps.ts'
import {
  type Candidate,
  clientsOf,
  makeRepeatable,
  namesOf,
  onParts,
  onSteps,
  promisedSteps,
  type RemedyInput,
  roundUp,
  sendKeysTo,
  stepsOf,
  type Tactics,
} from './tactic.ts'

/** A queue's usual default, which lets a few deliveries outlast a restart or a failover. */
const PATIENT_REDELIVERY_MS = 30_000

const limitedQueuesOf = (problem: RemedyInput) =>
  withAction(stepsOf(problem), 'enqueue')
    .map(({ at }) => at)
    .filter(queue => queue.maxDeliveries !== null && (problem.part.kind !== 'queue' || queue === problem.part))

/** Raises the timeout of the queue that is to blame, and of any whose jobs outlast it even on a calm day. */
const longerVisibility = (problem: RemedyInput): Candidate => ({
  says: 'Let the queue wait until a job must have ended',
  changes: [...groupBy(withAction(stepsOf(problem), 'enqueue'), ({ at }) => at)].flatMap(([queue, enqueues]) => {
    const jobs = enqueues.flatMap(({ steps }) => [...groupBy(steps, ({ runner }) => runner)])
    const usualMs = Math.max(
      ...jobs.map(([app, steps]) => app.takesMs + sum(steps.map(step => usualMsOf(problem.plan, step)))),
    )
    const longestMs = Math.max(...jobs.map(([app, steps]) => longestWorkMsOf(app, steps)))
    const redeliverMs = Math.max(PATIENT_REDELIVERY_MS, roundUp(2 * longestMs))
    return queue.redeliverMs < (queue === problem.part ? redeliverMs : usualMs) ? onParts([queue], { redeliverMs }) : []
  }),
})

/** Also raises a visibility timeout that is too short, because harmless repeats would hide that flaw. */
const withLongerVisibility = (problem: RemedyInput, candidate: Candidate): Candidate => {
  const { changes } = longerVisibility(problem)
  return changes.length === 0
    ? candidate
    : { says: `${candidate.says}, and raise the visibility timeout`, changes: [...candidate.changes, ...changes] }
}

export const REPEAT_TACTICS = {
  sendKeys: problem => {
    const repeated = [
      ...promisedSteps(problem, promise => ('once' in promise ? promise.once : null)),
      ...problem.blamed,
    ]
    const retrying = clientsOf(problem).filter(({ retries }) => retries > 0)
    return withLongerVisibility(problem, {
      says: `Send an idempotency key all the way to ${namesOf(repeated.slice(0, 1))}`,
      changes: [...onParts(retrying, { keys: true }), ...sendKeysTo(repeated)],
    })
  },
  unique: problem =>
    withLongerVisibility(problem, {
      says: 'Let the database refuse a second record with the same id',
      changes: onSteps(stepsOf(problem).filter(savesDuplicates), { unique: null }),
    }),
  longerVisibility,
  deliverSlower: problem => ({
    says: 'Wait longer between deliveries, so that they outlast a short outage',
    changes: onParts(
      limitedQueuesOf(problem).filter(({ maxDeliveries }) => maxDeliveries !== 1),
      ({ redeliverMs }) => ({ redeliverMs: Math.max(PATIENT_REDELIVERY_MS, roundUp(2 * redeliverMs)) }),
    ),
  }),
  deliverMore: problem => {
    const queues = limitedQueuesOf(problem)
    const enqueuesTo = (queue: Part): readonly Step[] => stepsOf(problem).filter(({ at }) => at === queue)
    return {
      says: 'Allow a few more deliveries, and make the job safe to repeat',
      repeats: queues.flatMap(enqueuesTo),
      changes: queues.flatMap(queue => [
        ...onParts([queue], {
          maxDeliveries: Number(queue.maxDeliveries) + 4,
          ...(queue.redeliverMs < PATIENT_REDELIVERY_MS && { redeliverMs: PATIENT_REDELIVERY_MS }),
        }),
        ...makeRepeatable(enqueuesTo(queue)),
      ]),
    }
  },
  // Only steps in jobs are made required. If the request itself failed, its customer might try again and pay twice.
  failJob: problem => {
    const skipped = problem.blamed.flatMap(withAncestors).filter(({ optional, isAwaited }) => optional && !isAwaited)
    const repeats = stepsOf(problem).filter(step =>
      skipped.some(each => jobsAround(each)[0] === jobsAround(step)[0] && !comesBefore(each, step)),
    )
    return {
      says: `Fail the job if ${namesOf(skipped)} fails, so that it is delivered again`,
      repeats,
      changes: [...onSteps(skipped, { optional: null }), ...makeRepeatable(repeats)],
    }
  },
} satisfies Tactics

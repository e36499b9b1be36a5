// Remedies for broken promises.

import { valueAt } from '#/engine/kernel/fields-of.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { type DataPromise, freshMsOf, isAboutReads } from '../reading/demands.ts'
import { hasNoPrimary, hasPrimaryAndReplicas, ofKind, type Part } from '../reading/parts.ts'
import { requestOf } from '../reading/plan.ts'
import { effectsNamed, readsOf, writesOf } from '../reading/promised-steps.ts'
import { longestWorkMsOf, usualMsOf } from '../reading/step-times.ts'
import {
  canBeRefused,
  carrierOf,
  comesBefore,
  flatten,
  handlesFailure,
  isListStep,
  jobsAround,
  type SaveStep,
  type Step,
  savesDuplicates,
  stopsIfDone,
  withAction,
  withAncestors,
} from '../reading/steps.ts'
import { isInTransaction, isSamePath, pathAfter } from '../reading/written-steps.ts'
import type { DesignChange } from './apply-changes.ts'
import {
  type Candidate,
  clientsOf,
  databasesOf,
  makeRepeatable,
  namesOf,
  onParts,
  onSteps,
  type RemedyInput,
  roundUp,
  sendKeysTo,
  stepsCallingPart,
  stepsOf,
  type Tactic,
} from './tactic.ts'

/** The steps with the name that `nameIn` picks from each promise. */
const promisedSteps = (
  { plan, promises }: RemedyInput,
  nameIn: (promise: DataPromise) => string | null,
): readonly Step[] =>
  promises.flatMap(promise => {
    const name = nameIn(promise)
    const lists = requestOf(plan, promise.request).allSteps.filter(step => isListStep(step) && step.name === name)
    return name === null ? [] : [...effectsNamed(plan, promise.request, name), ...lists]
  })

const wantedNameIn = (promise: DataPromise): string | null => {
  if ('has' in promise) return promise.has
  if ('keeps' in promise) return promise.keeps
  return 'withinStock' in promise ? promise.withinStock : null
}

/** The steps that oblige a request to do another. */
const triggersOf = (problem: RemedyInput) =>
  promisedSteps(problem, promise => ('every' in promise ? promise.every : null))

/** The steps whose effect a promise wants to last. */
const wantedOf = (problem: RemedyInput): readonly Step[] => [
  ...promisedSteps(problem, wantedNameIn),
  ...promisedWritesOf(problem),
]

const promisedReadsOf = ({ plan, promises }: RemedyInput) =>
  promises.filter(isAboutReads).flatMap(each => readsOf(plan, each))
const promisedWritesOf = (problem: RemedyInput) =>
  promisedReadsOf(problem).flatMap(read => writesOf(problem.plan, read))

/** Whether the file has one right after the other, so that no step of the business lies between them. */
const areNeighbours = (first: Step, second: Step): boolean =>
  comesBefore(first, second) && isSamePath(pathAfter(first.path), second.path)

/** The transaction gets the options of the first write, but must not cut the timeout of the second. */
const joinWrites = (first: Step, { path, timeoutMs }: Step): readonly DesignChange[] => [
  ...onSteps(timeoutMs > first.timeoutMs ? [first] : [], { timeoutMs }),
  { step: path, commitWith: first.path },
]

/** The save of the record at which a repeat has stopped. */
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

/** A queue's usual default, which lets a few deliveries outlast a restart or a failover. */
const PATIENT_REDELIVERY_MS = 30_000

const limitedQueuesOf = (problem: RemedyInput) =>
  ofKind(
    'queue',
    stepsOf(problem).map(({ at }) => at),
  ).filter(queue => queue.maxDeliveries !== null && (problem.part.kind !== 'queue' || queue === problem.part))

/** Raises the timeout of the queue that is to blame, and of any whose jobs outlast it even on a calm day. */
const longerVisibility = (problem: RemedyInput): Candidate => ({
  says: 'Let the queue wait until a job must have ended',
  changes: [...groupBy(stepsOf(problem), ({ at }) => at)].flatMap(([queue, enqueues]) => {
    if (queue.kind !== 'queue') return []
    const jobs = enqueues.flatMap(({ steps }) => [...groupBy(steps, ({ runner }) => runner)])
    const usualMs = Math.max(
      ...jobs.map(([app, steps]) => app.takesMs + sum(steps.map(step => usualMsOf(problem.plan, step)))),
    )
    const longestMs = Math.max(...jobs.map(([app, steps]) => longestWorkMsOf(app, steps)))
    const redeliverMs = Math.max(PATIENT_REDELIVERY_MS, roundUp(2 * longestMs))
    return queue.redeliverMs < (queue === problem.part ? redeliverMs : usualMs) ? onParts([queue], { redeliverMs }) : []
  }),
})

/** Making a repeat harmless would otherwise hide a queue that hands out its jobs too soon. */
const withLongerVisibility = (problem: RemedyInput, candidate: Candidate): Candidate => {
  const { changes } = longerVisibility(problem)
  return changes.length === 0
    ? candidate
    : { says: `${candidate.says}, and raise the visibility timeout`, changes: [...candidate.changes, ...changes] }
}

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
  const [marker, steps] = [markerOf(problem), stepsOf(problem)]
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

const semiSynchronous = (problem: RemedyInput): readonly DesignChange[] =>
  onParts(databasesOf(problem), ({ machines }) => ({
    count: Math.max(3, machines.length),
    replication: 'semi-synchronous',
    conflicts: null,
  }))

const shortTtl = ({ part, promises }: RemedyInput): Candidate => {
  const ttlMs = Math.floor(Math.min(...promises.map(freshMsOf)) / 2)
  return {
    says: 'Let entries expire well within the promise',
    changes: onParts(
      ofKind('cache', [part]).filter(cache => ttlMs > 0 && cache.ttlMs > ttlMs),
      { ttlMs },
    ),
  }
}

export const FRESHNESS_TACTICS = {
  // A deletion can be lost, which only the TTL repairs. A fill can be late, which only a deletion and a lease stop.
  invalidate: problem => {
    const { part } = problem
    const expiry = shortTtl(problem).changes
    return {
      says: `Delete the entry after each write, and give ${part.called} leases${expiry.length > 0 ? ' and a TTL well within the promise' : ''}`,
      changes: [
        ...onSteps(promisedWritesOf(problem), { at: part.name }),
        ...onParts(ofKind('cache', [part]), { leases: true }),
        ...expiry,
      ],
    }
  },
  shortTtl,
  leases: ({ part }) => ({
    says: `Give ${part.called} leases`,
    changes: onParts(ofKind('cache', [part]), { leases: true }),
  }),
  readDatabase: problem => ({
    says: `Read past ${problem.part.called}`,
    changes: onSteps(
      promisedReadsOf(problem).filter(({ at }) => at.kind === 'cache'),
      ({ target }) => ({ at: target.name }),
    ),
  }),
  readLatest: problem => {
    const reads = promisedReadsOf(problem).filter(({ target }) => target === problem.part)
    // A step cannot tell a cache which machine to ask.
    const canAskPrimary = reads.length > 0 && reads.every(({ at }) => hasPrimaryAndReplicas(at))
    return {
      says: 'Read the latest confirmed value',
      changes: canAskPrimary ? onSteps(reads, { primary: true }) : onParts(databasesOf(problem), { reads: null }),
    }
  },
} satisfies { readonly [name: string]: Tactic }

export const SAFETY_TACTICS = {
  sendKeys: problem => {
    const repeated = [
      ...promisedSteps(problem, promise => ('once' in promise ? promise.once : null)),
      ...problem.blamed,
    ]
    return withLongerVisibility(problem, {
      says: `Send an idempotency key all the way to ${namesOf(repeated.slice(0, 1))}`,
      changes: [
        ...onParts(
          clientsOf(problem).filter(({ retries }) => retries > 0),
          { keys: true },
        ),
        ...sendKeysTo(repeated),
      ],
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
  // A customer who got the error instead might pay again, so a step that a request waits for stays optional.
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
  confirmWithReplica: problem => ({
    says: `Confirm writes once ${hasNoPrimary(problem.part) ? 'a single primary and one of its replicas have' : 'a replica has'} them`,
    changes: semiSynchronous(problem),
  }),
  usePrimary: problem => ({
    says: 'Read and write at one primary, which confirms a write once a replica has it',
    changes: [...semiSynchronous(problem), ...onParts(databasesOf(problem), { reads: null })],
  }),
  raft: problem => ({
    says: 'Let a majority agree on each write',
    isLastResort: true,
    changes: onParts(databasesOf(problem), ({ machines, capacity }) => ({
      count: Math.max(3, machines.length % 2 === 0 ? machines.length + 1 : machines.length),
      replication: 'majority',
      failoverMs: null,
      conflicts: null,
      reads: null,
      ...(capacity?.counts === 'queries' && { queriesPerS: null, messagesPerS: capacity.perS }),
    })),
  }),
  applyAtomically: problem => ({
    says: 'Let the database make the change in one operation',
    changes: onSteps(stepsCallingPart(problem, [...problem.plan.steps.values()]).filter(isListStep), { atomic: null }),
  }),
  mergeWrites: problem => ({
    says: 'Merge concurrent writes',
    changes: onParts(databasesOf(problem), { conflicts: 'merge' }),
  }),
} satisfies { readonly [name: string]: Tactic }

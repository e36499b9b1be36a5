import { type DataPromise, isAboutReads } from '../reading/demands.ts'
import { ancestorsOf, flatten, isListStep, requestOf, type Step } from '../reading/plan.ts'
import { effectsNamed, readsOf, writesOf } from '../reading/promised-steps.ts'
import { longestWorkMsOf } from '../reading/step-times.ts'
import type { Change } from './apply-changes.ts'

import {
  type Case,
  clientsOf,
  constraintsFor,
  databasesOf,
  isCall,
  keysFor,
  namesOf,
  ofKind,
  onParts,
  onSteps,
  queueFrom,
  repeatable,
  roundUp,
  stepsCallingPart,
  stepsOf,
  type Tactic,
  withAncestors,
} from './tactic.ts'

const promisedSteps = (problem: Case, pick: (promise: DataPromise) => readonly string[]): readonly Step[] =>
  problem.promises.flatMap(promise =>
    pick(promise).flatMap(name => [
      ...effectsNamed(problem.plan, promise.request, name),
      ...requestOf(problem.plan, promise.request).allSteps.filter(step => isListStep(step) && step.name === name),
    ]),
  )

const triggersOf = (problem: Case) => promisedSteps(problem, promise => ('every' in promise ? [promise.every] : []))
const wantedOf = (problem: Case) => [
  ...promisedSteps(problem, promise =>
    Object.entries(promise).flatMap(([key, name]) =>
      ['has', 'keeps', 'withinStock'].includes(key) ? String(name) : [],
    ),
  ),
  ...promisedReadsOf(problem).flatMap(read => writesOf(problem.plan, read)),
]
const promisedReadsOf = ({ plan, promises }: Case) => promises.filter(isAboutReads).flatMap(each => readsOf(plan, each))

/** The steps in one list that are, or hold, the two given. The earlier comes first. */
const siblingsAround = (a: Step | undefined, b: Step | undefined): readonly Step[] => {
  const [own] = (a && b ? withAncestors(a) : []).filter(step =>
    withAncestors(b as Step).some(other => other !== step && other.parent === step.parent),
  )
  const other = own && withAncestors(b as Step).find(({ parent }) => parent === own.parent)
  return own && other ? [own, other].sort((x, y) => Number(x.path.at(-1)) - Number(y.path.at(-1))) : []
}

const undosBefore = (problem: Case): readonly Change[] =>
  onSteps(
    triggersOf(problem).filter(
      ({ undo, parent }) => undo === null && parent?.action !== 'commit' && stepsOf(problem).some(canRefuse),
    ),
    { undo: 'cancellation' },
  )

const canRefuse = ({ action, at }: Step): boolean =>
  action === 'take' || (at.kind === 'provider' && at.declinesEvery !== null)

export const FRESHNESS_TACTICS = {
  invalidate: problem => ({
    says: `Delete the entry in ${problem.part.called} after each write`,
    changes: onSteps(
      promisedReadsOf(problem).flatMap(read => writesOf(problem.plan, read)),
      { at: problem.part.name },
    ),
  }),
  shortTtl: ({ part, promises }) => {
    const limitMs = Math.min(...promises.map(promise => ('freshMs' in promise ? promise.freshMs : 0)))
    return {
      says: 'Let entries expire well within the promise',
      changes: limitMs > 0 ? onParts(ofKind('cache', [part]), { ttlMs: Math.floor(limitMs / 2) }) : [],
    }
  },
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
    const reads = promisedReadsOf(problem).filter(
      ({ at }) => at === problem.part && at.kind === 'database' && at.replication.endsWith('synchronous'),
    )
    return {
      says: 'Read the latest confirmed value, which takes those reads off the replicas',
      changes: reads.length > 0 ? onSteps(reads, { primary: true }) : onParts(databasesOf(problem), { reads: null }),
    }
  },
  writeOnce: problem => {
    const writes = promisedReadsOf(problem).flatMap(read => writesOf(problem.plan, read))
    return {
      says: 'Never repeat the write',
      changes: [
        ...onSteps(writes, { retries: 0 }),
        ...onParts(
          writes.map(({ request }) => requestOf(problem.plan, request).clients),
          { retries: 0 },
        ),
      ],
    }
  },
  confirmLater: problem => {
    const late = [
      ...promisedReadsOf(problem).flatMap(read => writesOf(problem.plan, read)),
      ...stepsCallingPart(problem).filter(isListStep),
      ...promisedSteps(problem, promise => ('has' in promise ? [promise.has] : [])).filter(
        ({ action }) => action !== 'save',
      ),
    ]
    return {
      says: `Move ${namesOf(late)} out of the job, to before the OK`,
      changes: late.flatMap(step => {
        const handover = ancestorsOf(step).findLast(({ action }) => action === 'enqueue')
        if (handover === undefined || step.isFallback) return []
        const isInTransaction = handover.path.at(-2) === 'transaction'
        const other = isInTransaction ? handover.path.slice(0, -2) : handover.path
        return { step: step.path, moveTo: isInTransaction ? 'after' : 'before', other } as const
      }),
    }
  },
  saveEarlyToo: problem => {
    const saves = promisedReadsOf(problem)
      .flatMap(read => writesOf(problem.plan, read))
      .filter(({ action, unique, isAwaited, isFallback }) => action === 'save' && unique && !isAwaited && !isFallback)
    return {
      says: `Save ${namesOf(saves)} before the OK as well, and keep the job, which makes up for a save that fails`,
      changes: saves.flatMap(step => {
        const { path } = ancestorsOf(step).findLast(({ action }) => action === 'enqueue') as Step
        return { step: step.path, copyAfter: path.at(-2) === 'transaction' ? path.slice(0, -2) : path }
      }),
    }
  },
} satisfies { readonly [name: string]: Tactic }

export const SAFETY_TACTICS = {
  sendKeys: problem => {
    const repeated = [
      ...promisedSteps(problem, promise => ('once' in promise ? [promise.once] : [])),
      ...problem.blamed,
    ]
    return {
      says: `Send an idempotency key all the way to ${namesOf(repeated.slice(0, 1))}`,
      changes: [
        ...onParts(
          clientsOf(problem).filter(({ retries }) => retries > 0),
          { keys: true },
        ),
        ...keysFor(repeated),
      ],
    }
  },
  unique: problem => ({
    says: 'Let the database refuse a second record with the same id',
    changes: onSteps(
      stepsOf(problem).filter(step => !step.unique),
      { unique: null },
    ),
  }),
  longerVisibility: problem => ({
    says: 'Let the queue wait until a job must have ended',
    changes: stepsCallingPart(problem).flatMap(({ steps: [first, ...rest] }) =>
      first
        ? onParts([problem.part], { redeliverMs: roundUp(2 * longestWorkMsOf(first.runner, [first, ...rest])) })
        : [],
    ),
  }),
  keepDelivering: problem => ({
    says: 'Deliver a job until it is done, and make it safe to repeat',
    changes: stepsOf(problem).flatMap(({ at, steps }) =>
      at.kind === 'queue' && at.maxDeliveries !== null
        ? [
            ...onParts([at], { maxDeliveries: null }),
            ...onSteps(flatten(steps).filter(isCall), { key: true }),
            ...constraintsFor(steps),
          ]
        : [],
    ),
  }),
  dropFallback: problem => {
    const calls = stepsOf(problem).filter(
      step =>
        step.otherwise.length > 0 && flatten(step.steps.concat(step)).some(({ target }) => target === problem.part),
    )
    return {
      says: 'Drop the fallback, and rely on retries with a key',
      changes: [
        ...calls.flatMap(call => onSteps([call], { otherwise: null, ...(call.retries === 0 && { retries: 2 }) })),
        ...keysFor(calls.map(call => ({ ...call, otherwise: [] }))),
      ],
    }
  },
  insist: problem => ({
    says: `Fail the request if ${namesOf(wantedOf(problem))} fails`,
    changes: onSteps(
      wantedOf(problem)
        .flatMap(withAncestors)
        .filter(({ optional }) => optional),
      { optional: null },
    ),
  }),
  commitTogether: problem => {
    const [[wanted], [trigger = problem.blamed[0]]] = [wantedOf(problem), triggersOf(problem)]
    const fits =
      wanted?.target.kind === 'database' &&
      trigger?.target === wanted.target &&
      trigger.parent === wanted.parent &&
      trigger !== wanted &&
      trigger.action !== 'read'
    const [first, second] = fits ? siblingsAround(trigger, wanted) : []
    return {
      says: 'Make both writes in one transaction',
      changes: first && second ? [{ step: first.path, commitWith: second.path }] : [],
    }
  },
  outbox: problem => {
    const [wanted] = wantedOf(problem)
    const early = [...problem.blamed, ...stepsOf(problem)].find(
      ({ parent, action }) =>
        (action === 'enqueue' || action === 'call' || action === 'invoke') &&
        parent?.steps.some(each => each.action === 'commit'),
    )
    const late =
      wanted &&
      (withAncestors(wanted).findLast(({ action }) => action === 'enqueue') ??
        siblingsAround(triggersOf(problem)[0], wanted)[1] ??
        wanted)
    const step = early ?? late
    return {
      says: 'Store the job in an outbox, in the transaction of the write, and make it safe to repeat',
      changes: step
        ? [
            ...repeatable([step]),
            ...onSteps(
              flatten([step]).filter(({ optional }) => optional),
              { optional: null },
            ),
            { step: step.path, defer: 'outbox', withRest: false },
          ]
        : [],
    }
  },
  queueSaga: problem => {
    const [triggers, wanted] = [triggersOf(problem), wantedOf(problem)]
    const [first = wanted[0]] = siblingsAround(triggers[0], wanted[0])
    const insisted = onSteps(
      wanted.flatMap(withAncestors).filter(({ optional }) => optional),
      { optional: null },
    )
    return {
      says: `Run the steps from ${namesOf(first ? [first] : [])} on as a job, which a queue delivers until it is done`,
      changes:
        first?.isAwaited && first.action !== 'enqueue'
          ? [...keysFor([...triggers, ...wanted]), ...insisted, ...undosBefore(problem), ...queueFrom(problem, first)]
          : [],
    }
  },
  undoEarlier: problem => ({
    says: `Undo ${namesOf(triggersOf(problem))} after a refusal`,
    changes: undosBefore(problem),
  }),
  refusalFirst: problem => {
    const [first, second] = siblingsAround(triggersOf(problem)[0], stepsOf(problem).findLast(canRefuse))
    return {
      says: 'Begin with the step that can be refused',
      changes:
        first && second && flatten([second]).some(canRefuse)
          ? [{ step: second.path, moveTo: 'before', other: first.path }]
          : [],
    }
  },
  saveFirst: problem => {
    const [wanted] = wantedOf(problem)
    const [first, second] = siblingsAround(triggersOf(problem)[0], wanted)
    return {
      says: `Save ${namesOf(wanted ? [wanted] : [])} first`,
      changes:
        first && second === wanted && second?.action === 'save'
          ? [{ step: second.path, moveTo: 'before', other: first.path }]
          : [],
    }
  },
  recordLast: problem => {
    const mark = stepsOf(problem).find(({ action, name }) => action === 'save' && name === problem.blamed[0]?.name)
    const [first, second] = siblingsAround(mark, wantedOf(problem)[0])
    return {
      says: 'Save the record after the work, and make the work safe to repeat',
      changes:
        first && second ? [...repeatable([second]), { step: first.path, moveTo: 'after', other: second.path }] : [],
    }
  },
  repeatAll: problem => ({
    says: 'Let a repeat go on past the record, and make the work safe to repeat',
    changes: [
      ...onSteps(
        stepsOf(problem).filter(({ name, stopIfDone }) => stopIfDone && name === problem.blamed[0]?.name),
        { stopIfDone: null },
      ),
      ...repeatable(stepsOf(problem)),
    ],
  }),
  confirmWithReplica: problem => ({
    says: 'Confirm a write once one of two replicas has it',
    changes: onParts(databasesOf(problem), ({ machines }) => ({
      count: Math.max(3, machines.length),
      replication: 'semi-synchronous',
    })),
  }),
  raft: problem => ({
    says: 'Let a majority agree on each write',
    isLastResort: true,
    changes: onParts(databasesOf(problem), ({ machines, capacity }) => ({
      count: Math.max(3, machines.length | 1),
      replication: 'majority',
      ...{ failoverMs: null, conflicts: null, reads: null },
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

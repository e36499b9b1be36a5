// The changes that an open brief offers for a step. No text says whether a change suits the step, because that is for
// the learner to find out.

import { addedPartsFor, type DesignChange, type Settings } from '#/design/changing/apply-changes.ts'
import { type DesignPlan, partOf } from '#/design/reading/plan.ts'
import type { Design } from '#/design/reading/schema.ts'
import { allWrittenSteps, isSamePath, type WrittenAction, type WrittenStep } from '#/design/reading/written-steps.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import type { BriefOffer } from './offer-schema.ts'
import { amounts, asCount, asDuration, priceTagOf, yesOrNo } from './option-values.ts'
import type { ChangeableRow, OfferedValue, RefusedRow, STEP_ROWS } from './subject.ts'
import { listKeyOf, stepIdOf } from './subject.ts'

interface Context {
  readonly plan: DesignPlan
  readonly offer: BriefOffer
  readonly step: WrittenAction
  /** The list that the step is in, including the step. */
  readonly siblings: readonly WrittenStep[]
  /** What sentences call the part that it calls. */
  readonly target: string
  set(settings: Settings): readonly DesignChange[]
}

const timeout = ({ plan, offer, step, target, set }: Context): ChangeableRow => {
  const start = step.definition.timeoutMs as number
  const part = partOf(plan, step.at)
  const usualMs = 'takesMs' in part ? part.takesMs : 0
  return {
    about:
      'How long a worker waits for the answer to one try. A timeout frees the worker, but does not stop the work at the other end.',
    ...amounts(offer.timeoutMs, start, timeoutMs => ({
      ...asDuration(timeoutMs),
      changes: set({ timeoutMs }),
      ...(timeoutMs < start && {
        drawback:
          timeoutMs <= usualMs
            ? `The timeout is shorter than ${target} usually takes, so even on a calm day the first try times out.`
            : 'A short timeout also drops good answers on a day that is only a little slow.',
      }),
    })),
  }
}

const retries = ({ offer, step, set }: Context): ChangeableRow => ({
  about:
    'Further tries after an error or a timeout, with exponential backoff and jitter. The request keeps its worker meanwhile.',
  ...amounts(offer.retries, step.definition.retries as number, count => ({
    ...asCount(count),
    changes: set({ retries: count }),
  })),
})

const WHY_NO_KEY: { readonly [verb: string]: string } = {
  read: 'A read changes nothing, so a repeat needs no idempotency key.',
  write: 'Writing the same value again leaves the same value, so a repeat needs no idempotency key.',
  enqueue:
    "A job always carries the request's id. The queue does not look at it, but the steps of the job can use it as a key.",
}

const key = ({ plan, offer, step, target, set }: Context): ChangeableRow | RefusedRow => {
  if (step.verb !== 'call')
    return { whyNot: lookup(WHY_NO_KEY, step.verb) ?? "This write already carries the request's id." }
  const runsSteps = partOf(plan, step.at).kind !== 'provider'
  if (runsSteps && step.definition.steps === undefined)
    return { whyNot: `There is no idempotency key at ${target}: it takes every call for a new one.` }
  return {
    about: runsSteps
      ? `Whether the request's id goes along as an idempotency key, for ${target} to use in its own steps. Without it, each try gets a new id.`
      : `Whether the request's id goes along as an idempotency key, so that ${target} does the work only once for that id.`,
    ...yesOrNo('key' in step.definition && step.definition.key === true, isOn => set({ key: isOn || null }), {
      price: offer.prices.key,
      drawback: 'Whoever gets a key has to remember it for as long as a repeat can arrive.',
    }),
  }
}

const breaker = ({ offer, step, target, set }: Context): ChangeableRow => ({
  about:
    'A circuit breaker opens after five errors or timeouts in a row. The step then fails at once for 1 s, until a trial call succeeds.',
  ...yesOrNo(step.definition.breaker === true, isOn => set({ breaker: isOn || null }), {
    price: offer.prices.breaker,
    drawback: `An open breaker refuses calls for up to a second after ${target} has recovered.`,
  }),
})

const optional = ({ step, set }: Context): ChangeableRow => ({
  about:
    'What happens when the last try has failed: the caller gets an error, or the work goes on without this step (graceful degradation).',
  ...yesOrNo(
    step.definition.optional === true,
    isOn => set({ optional: isOn || null }),
    {
      label: 'go on',
      drawback: `When the ${step.name} is left out, nobody sees an error, so you need an alert for it.`,
    },
    { label: 'fail' },
  ),
})

const move = ({ step, siblings }: Context): ChangeableRow | RefusedRow => {
  if (siblings.length === 1) return { whyNot: 'Its service runs no other step here, so there is no order to change.' }
  const position = siblings.findIndex(({ path }) => isSamePath(path, step.path))
  const values = siblings.map((other, index): OfferedValue => {
    if (index === position) return { id: 'no', changes: [] }
    const moveTo = index < position ? 'before' : 'after'
    return {
      id: `${moveTo}-${stepIdOf(other)}`,
      changes: [{ step: step.path, moveTo, other: other.path }],
      ...((moveTo === 'before' ? step : other).verb === 'enqueue' && {
        drawback: 'The job is queued first, so it also runs for a request that fails at a later step.',
      }),
    }
  })
  return {
    about:
      'Its place among the steps of its service. They run one after another, and a failure or a decline ends them.',
    values,
    start: 'no',
  }
}

/** The parts that changes to this step can add, with their initial settings. */
export const addedPartsOf = (
  { parts }: Design,
  { verb, name, at }: WrittenAction,
  offer: BriefOffer,
): Design['parts'] => {
  const { queue, workers } = addedPartsFor(name)
  const { prices } = offer
  const canBeCached = verb === 'read' && parts[at]?.kind === 'database'
  const redeliverMs = offer.redeliverMs[0]!
  const count = offer.workers[0]!
  const ttlMs = offer.ttlMs[0]!
  return {
    ...(verb !== 'enqueue' && {
      [queue]: { kind: 'queue', called: `the ${name} queue`, to: workers, redeliverMs, price: prices.queue },
      [workers]: { kind: 'app', called: `the ${name} workers`, workers: count, price: prices.app },
    }),
    ...(canBeCached && {
      [addedPartsFor(at).cache]: {
        kind: 'cache',
        called: 'the cache',
        of: at,
        ttlMs,
        coalesce: true,
        price: prices.cache,
      },
    }),
  }
}

/** Gives the added parts with these names their initial settings. */
const setUp = ({ plan, step, offer }: Context, names: readonly string[]): readonly DesignChange[] =>
  Object.entries(addedPartsOf(plan.design, step, offer)).flatMap(([part, set]) =>
    names.includes(part) ? { part, set: set as Settings } : [],
  )

const OUTBOX = 'is stored in the transaction of the last write before it, and a relay sends it to the queue.'

const whenToEnqueue = ({ step, offer: { prices } }: Context): ChangeableRow => ({
  about: 'Whether the job goes straight to the queue, or through a transactional outbox.',
  values: [
    { id: 'now', changes: [] },
    {
      id: 'outbox',
      about: `The job ${OUTBOX}`,
      price: prices.outbox,
      changes: [{ step: step.path, defer: 'outbox', withRest: false }],
    },
  ],
  start: 'now',
  ...priceTagOf(prices.outbox),
})

const asJob = (context: Context, defer: 'queue' | 'outbox', withRest: boolean): OfferedValue => {
  const { plan, step, offer } = context
  const { queue, workers } = addedPartsFor(step.name)
  const isAwaited = plan.steps.values().some(each => isSamePath(each.path, step.path) && each.isAwaited)
  const what = withRest ? 'This step and those after it become one job' : 'This step becomes a job'
  return {
    id: withRest ? `${defer}-rest` : defer,
    label: withRest ? `${defer} + rest` : defer,
    about:
      defer === 'queue'
        ? `${what} in a new queue, and the request goes on. The queue's own workers do it later.`
        : `${what}. It ${OUTBOX}`,
    price: defer === 'outbox' ? offer.prices.outbox : 0,
    drawback: isAwaited
      ? `The customer gets an answer before the ${step.name} is done, and has to be told later if it goes wrong.`
      : 'Each further queue has a backlog of its own, which somebody has to watch.',
    changes: [{ step: step.path, defer, withRest }, ...setUp(context, [queue, workers])],
  }
}

const when = (context: Context): ChangeableRow => {
  const { prices } = context.offer
  const scopes = context.siblings.length > 1 ? [false, true] : [false]
  const jobs = (['queue', 'outbox'] as const).flatMap(defer => scopes.map(withRest => asJob(context, defer, withRest)))
  return {
    about:
      'Now, while the caller waits, or later as a job: from a queue or a transactional outbox, alone or with the steps after it.',
    values: [{ id: 'now', changes: [] }, ...jobs],
    start: 'now',
    ...priceTagOf(prices.queue + prices.app, amount => `from ${amount}`),
  }
}

const cache = (context: Context): ChangeableRow | RefusedRow => {
  const { plan, offer, step, target } = context
  if (step.verb === 'call')
    return {
      whyNot: `The call asks ${target} to do something for this one request, so an earlier answer cannot replace it.`,
    }
  if (step.verb !== 'read')
    return { whyNot: `A cache answers reads, and this step has to change what ${target} holds.` }
  if (partOf(plan, step.at).kind === 'cache') return { whyNot: 'This step already reads from a cache.' }
  const added = [
    { step: step.path, cacheMs: offer.ttlMs[0] as number },
    ...setUp(context, [addedPartsFor(step.at).cache]),
  ]
  return {
    about: `A cache answers from memory, and asks ${target} only after a miss. A write deletes the entry. The cache joins the parts, where you set its TTL.`,
    ...yesOrNo(false, isOn => (isOn ? added : []), {
      drawback: `If a deletion is missed, the cache serves an old ${step.name} until its TTL runs out.`,
    }),
    ...priceTagOf(offer.prices.cache),
  }
}

const undo = ({ offer, step, set }: Context): ChangeableRow | RefusedRow => {
  const name = step.definition.undo ?? lookup(offer.undos, stepIdOf(step))
  if (step.verb === 'read') return { whyNot: 'A read leaves nothing behind to undo.' }
  if (name === undefined) return { whyNot: `Nothing can take back the ${step.verb === 'enqueue' ? 'job' : step.name}.` }
  return {
    about: `The ${name} takes this step back (a saga) if a later step fails or is declined. In a job, a failure starts it only on the last delivery.`,
    ...yesOrNo(step.definition.undo !== undefined, isOn => set({ undo: isOn ? name : null }), {
      price: offer.prices.undo,
      drawback: `An undo is no rollback: others can see the ${step.name} before its ${name}. It can also follow a timeout at a step that has worked.`,
    }),
  }
}

/** The step's definition must have `timeoutMs` and `retries`. */
export const stepOptionsOf = (
  plan: DesignPlan,
  offer: BriefOffer,
  step: WrittenAction,
): { readonly [kind in keyof typeof STEP_ROWS]: ChangeableRow | RefusedRow } => {
  const context: Context = {
    plan,
    offer,
    step,
    siblings: allWrittenSteps(plan.design).filter(other => listKeyOf(other) === listKeyOf(step)),
    target: partOf(plan, step.at).called,
    set: set => [{ step: step.path, set }],
  }
  return {
    timeout: timeout(context),
    retries: retries(context),
    key: key(context),
    breaker: breaker(context),
    optional: optional(context),
    move: move(context),
    when: step.verb === 'enqueue' ? whenToEnqueue(context) : when(context),
    cache: cache(context),
    undo: undo(context),
  }
}

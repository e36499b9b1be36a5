// Where the model may differ from the system that a reader has in mind. Each is stated only if a design depends on it.
import { fieldsOf, valueAt } from '#/engine/kernel/fields-of.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { type Demands, isAboutReads } from '../reading/demands.ts'
import { failsOver, hasPrimaryAndReplicas, type Part, takeoverNeedsMajority } from '../reading/parts.ts'
import { type DesignPlan, partsOfKind } from '../reading/plan.ts'
import { effectsNamed } from '../reading/promised-steps.ts'
import { flatten, isListStep, makesCalls, type Step } from '../reading/steps.ts'

/** The sentence with the names of the parts, or nothing if there are no such parts. */
const about = (parts: readonly Part[], sentence: (names: string) => string): readonly string[] =>
  parts.length > 0 ? [sentence(joinWithAnd([...new Set(parts)].map(({ called }) => called)))] : []

const assumptionsOfBalancers = (plan: DesignPlan): readonly string[] => {
  const balancers = partsOfKind(plan, 'balancer')
  return [
    ...about(
      balancers.filter(({ checkMs }) => checkMs !== null),
      names => `If all health checks fail, ${names} refuses requests; an AWS ALB would try all servers.`,
    ),
    ...about(balancers, names => `After a refused connection, ${names} tries another machine; an ALB answers 502.`),
  ]
}

export const assumptionsOf = (plan: DesignPlan, { promises }: Pick<Demands, 'promises'>): readonly string[] => {
  const withPrimary = partsOfKind(plan, 'database').filter(hasPrimaryAndReplicas)
  const targetsOf = (applies: (step: Step) => boolean): readonly Part[] =>
    promises.length === 0 ? [] : [...plan.steps.values()].filter(applies).map(({ target }) => target)
  const counted = flatten(promises.flatMap(each => ('once' in each ? effectsNamed(plan, each.request, each.once) : [])))
  return [
    ...about(
      targetsOf(step => step.action === 'save' && step.unique && counted.includes(step)),
      names =>
        `A repeated save with the same id leaves one record in ${names}, which takes a unique constraint; "unique: false" models a table without one.`,
    ),
    ...about(
      targetsOf(isListStep),
      names => `Repeating an add or a take changes nothing in ${names}, so it has to be idempotent.`,
    ),
    ...about(
      targetsOf(step => step.action === 'call' && step.key),
      names =>
        `A repeat with the same key succeeds at ${names} even while the first call is running, and keys never expire. Stripe reports a conflict, replays a stored 500 for the same key, and may forget a key after 24 hours.`,
    ),
    ...about(
      targetsOf(step => step.action === 'invoke' && step.key && step.steps.length === 0),
      names => `A repeat with the same key does nothing new at ${names}.`,
    ),
    ...about(
      targetsOf(({ action }) => action === 'commit'),
      names =>
        `A transaction takes no locks in ${names}, and sends its writes with the commit, so no deadlock can show.`,
    ),
    ...about(
      promises.some(isAboutReads) ? partsOfKind(plan, 'queue') : [],
      names => `A long fault is tried on one write. Under load, a backlog in ${names} can delay writes further.`,
    ),
    ...assumptionsOfBalancers(plan),
    ...about(
      withPrimary.filter(takeoverNeedsMajority),
      names =>
        `In ${names}, a majority promotes the replica that is furthest ahead. An isolated primary goes on serving.`,
    ),
    ...about(
      withPrimary.filter(part => !takeoverNeedsMajority(part)),
      names => `In ${names}, the replica takes over whenever it misses the primary, which may go on serving too.`,
    ),
    ...about(
      withPrimary.filter(({ replication }) => replication !== 'asynchronous'),
      names => `Writes to ${names} wait for a missing replica, and never fall back to asynchronous replication.`,
    ),
    ...about(
      promises.length > 0 ? partsOfKind(plan, 'queue') : [],
      names =>
        `The disk of ${names} is never lost, and a job comes back only after its visibility timeout, as with SQS. RabbitMQ requeues it when the connection closes, and Kafka has no such timeout.`,
    ),
  ]
}

const formatSetting = (field: string, value: number): string =>
  `${field}: ${field === 'workers' || field === 'retries' ? value : formatDuration(value)}`

/** The figures that the file leaves out, as `workers: 16 (api, worker)`. */
export const defaultsOf = (plan: DesignPlan): readonly string[] => {
  const ofParts = [...plan.parts.values()].flatMap(part =>
    ['timeoutMs', 'workers', 'takesMs', 'ttlMs', 'redeliverMs', ...(failsOver(part) ? ['failoverMs'] : [])]
      .filter(field => field in part && !(field in fieldsOf(plan.design.parts[part.name])))
      .map(field => ({ field, value: Number(fieldsOf(part)[field]), owner: part.name })),
  )
  const ofSteps = [...plan.steps.values()].flatMap(step => {
    const written = fieldsOf(valueAt(plan.design, step.path))
    return (['timeoutMs', 'retries'] as const)
      .filter(field => makesCalls(step) && !(field in written) && step[field] > 0)
      .map(field => ({ field, value: step[field], owner: step.name }))
  })
  return [...groupBy([...ofParts, ...ofSteps], ({ field, value }) => formatSetting(field, value))].map(
    ([setting, users]) => `${setting} (${[...new Set(users.map(({ owner }) => owner))].join(', ')})`,
  )
}

/** The parts that no request reaches. */
export const unusedPartsOf = ({ parts, requests, wires }: DesignPlan): readonly Part[] => {
  const reached = new Set<Part>([...requests.values()].map(({ clients }) => clients))
  for (const part of reached)
    for (const { from, to } of wires) {
      if (from === part) reached.add(to)
      if (from.kind === 'relay' && from.database === part.name) reached.add(from)
    }
  return [...parts.values()].filter(part => !reached.has(part))
}

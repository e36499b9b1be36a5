// What a change costs and breaks, as far as the plans before and after it show without a run.
import { valueAt } from '#/engine/kernel/fields-of.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { joinWithAnd, joinWithOr } from '#/engine/kernel/join-words.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { missRateOf } from '../reading/offered-load.ts'
import type { Clients, Part } from '../reading/parts.ts'
import { failsOver, hasPrimaryAndReplicas, isReplicated, servesStaleReads } from '../reading/parts.ts'
import { type DesignPlan, layersAbove, partOf, partsOfKind, requestOf } from '../reading/plan.ts'
import { replicationMs } from '../reading/step-times.ts'
import {
  failuresBefore,
  flatten,
  isCall,
  isListStep,
  makesCalls,
  type ReadStep,
  type Step,
  savesDuplicates,
  sendsKey,
  withAction,
  withAncestors,
} from '../reading/steps.ts'
import { isSamePath } from '../reading/written-steps.ts'
import { namesOf } from './tactic.ts'

const callsIn = ({ steps }: DesignPlan): readonly Step[] => [...steps.values()].filter(makesCalls)

/** The step as it was before the change. One that is new, or has moved, counts as unchanged. */
const formerStepOf = (before: DesignPlan, step: Step): Step =>
  callsIn(before).find(({ id, path }) => id === step.id && isSamePath(path, step.path)) ?? step
const formerOf = (before: DesignPlan, layer: Step | Clients): Step | Clients =>
  'kind' in layer ? (partOf(before, layer.name) as Clients) : formerStepOf(before, layer)

/** A step for which the change adds retries in one layer although another has some, so that they multiply. */
export const findStackedRetries = (before: DesignPlan, after: DesignPlan): Step | undefined =>
  callsIn(after).find(step => {
    const retrying = [step, ...layersAbove(after, step)].filter(({ retries }) => retries > 0)
    return retrying.length > 1 && retrying.some(layer => layer.retries > formerOf(before, layer).retries)
  })

/** Whether some layer of these requests retries less after the change. */
export const dropsRetries = (before: DesignPlan, after: DesignPlan, requests: readonly string[]): boolean =>
  callsIn(after)
    .filter(({ request }) => requests.includes(request))
    .flatMap(step => [step, requestOf(after, step.request).clients])
    .some(layer => layer.retries < formerOf(before, layer).retries)

const pricesOfMachines = (before: DesignPlan, after: DesignPlan): readonly string[] => {
  const added = [...after.parts.values()].flatMap(({ name, called, machines }) => {
    const count = machines.length - (before.parts.get(name)?.machines.length ?? 0)
    return count > 0 ? `${formatCount(count, 'more machine')} for ${called}` : []
  })
  return added.length > 0 ? [`you run ${joinWithAnd(added)}`] : []
}

/** A fallback that read from somewhere else, and after the change asks the very machines that have just failed. */
export const findDefeatedFallback = (before: DesignPlan, after: DesignPlan): Step | undefined => {
  const sourceOf = (step: Step): string => `${step.at.name} ${readsReplica(step)}`
  return callsIn(after).find(
    step =>
      step.action === 'read' &&
      sourceOf(step) !== sourceOf(formerStepOf(before, step)) &&
      flatten(failuresBefore(step)).some(
        failed => failed.action === 'read' && !failed.isFallback && sourceOf(failed) === sourceOf(step),
      ),
  )
}

const ttlMsOf = ({ at }: Step): number => (at.kind === 'cache' ? at.ttlMs : 0)

const readsReplica = (step: Step): boolean =>
  step.action === 'read' && !step.primary && isReplicated(step.target) && servesStaleReads(step.target)

/** These have no figures, because the model caches one value where a real system has many. */
const pricesOfRead = (before: DesignPlan, after: DesignPlan, read: ReadStep): readonly (string | false)[] => {
  const was = withAction(callsIn(before), 'read').find(
    ({ name, path }) => name === read.name && isSamePath(path, read.path),
  )
  if (was === undefined) return []
  const { target } = read
  const missesMore = ttlMsOf(read) < ttlMsOf(was) || missRateOf(after, {}, read) > missRateOf(before, {}, was)
  return [
    missesMore && `more reads reach ${target.called}, which adds to its load`,
    readsReplica(was) &&
      !readsReplica(read) &&
      (failsOver(target)
        ? `reads move from the replicas of ${target.called} to its primary, which adds to its load`
        : `each read asks several machines of ${target.called}, which adds to its load`),
    !readsReplica(was) && readsReplica(read) && `reads from ${target.called} can be stale`,
  ]
}

const pricesOfWaiting = (before: DesignPlan, after: DesignPlan): readonly string[] =>
  [...after.parts.values()].flatMap(part => {
    const was = before.parts.get(part.name)
    const grows = (fromMs: number, toMs: number, what: string): readonly string[] =>
      toMs > fromMs ? [`${what} ${formatDuration(toMs)} instead of ${formatDuration(fromMs)}`] : []
    if (part.kind === 'queue' && was?.kind === 'queue')
      return grows(was.redeliverMs, part.redeliverMs, `${part.called} delivers a failed job again after`)
    if (part.kind === 'clients' && was?.kind === 'clients')
      return grows(was.timeoutMs, part.timeoutMs, `a request from ${part.called} times out after`)
    return []
  })

/** What the change costs even if no day fails for it, in clauses. */
export const pricesOfChange = (before: DesignPlan, after: DesignPlan): readonly string[] => {
  const shortened = callsIn(after).filter(
    step => Number(valueAt(after.design, [...step.path, 'timeoutMs'])) < formerStepOf(before, step).timeoutMs,
  )
  const timeouts = [...groupBy(shortened, ({ at }) => at)].map(([{ called }, steps]) => {
    const limits = new Set(steps.map(({ timeoutMs }) => formatDuration(timeoutMs)))
    return `slow calls to ${called} now time out after ${joinWithOr([...limits])}`
  })
  const writes = partsOfKind(after, 'database').flatMap(part => {
    const was = partOf(before, part.name)
    const usualMs = replicationMs(after, part)
    const longestMs = replicationMs(after, { ...part, replication: 'synchronous' })
    const farthest = longestMs > usualMs ? `, or ${formatDuration(longestMs)} to the farthest replica` : ''
    return [
      usualMs > replicationMs(before, was) &&
        `writes take another round trip (${formatDuration(usualMs)} here${farthest})`,
      failsOver(part) && !failsOver(was) && 'writes go to one machine, and fail while there is no primary',
    ]
  })
  const reads = withAction(callsIn(after), 'read').flatMap(read => pricesOfRead(before, after, read))
  const prices = [
    ...pricesOfMachines(before, after),
    ...timeouts,
    ...pricesOfWaiting(before, after),
    ...reads,
    ...writes,
  ]
  return [...new Set(prices)].filter(price => price !== false)
}

const requirementsOfPart = (part: Part, was: Part | undefined): readonly (string | false)[] => {
  if (part.kind === 'relay') return [was === undefined && 'a relay that sends the jobs from the outbox']
  if (part.kind === 'queue' && was?.kind === 'queue')
    return [
      was.maxDeliveries === 1 && part.maxDeliveries !== 1 && 'a consumer that acknowledges a job only when it is done',
    ]
  if (part.kind === 'cache' && was?.kind === 'cache')
    return [part.leases && !was.leases && 'a cache that refuses a fill which began before a deletion']
  if (part.kind !== 'database' || was?.kind !== 'database') return []
  const isNew = part.replication !== was.replication
  if (part.replication === 'majority')
    return [isNew && 'a database that replicates by consensus, which may mean another product']
  return [
    isNew && part.replication === 'semi-synchronous' && 'semi-synchronous replication',
    part.merges && !was.merges && 'a database that merges concurrent writes',
  ]
}

const needsFencing = (before: DesignPlan, step: Step): boolean => {
  const was = before.steps.get(step.id)
  return (
    step.action === 'read' && !!was && readsReplica(was) && !readsReplica(step) && hasPrimaryAndReplicas(step.target)
  )
}

/** `repeats` are the steps that can run more often with the change. */
export const requirementsOfChange = (
  before: DesignPlan,
  after: DesignPlan,
  repeats: readonly Step[],
): readonly string[] => {
  const steps = [...after.steps.values()]
  const gains = (step: Step, has: (step: Step) => boolean): boolean =>
    has(step) && !has(before.steps.get(step.id) ?? step)
  const reliesOnId = (step: Step): boolean =>
    flatten(repeats).some(({ id }) => id === step.id) ||
    withAncestors(step).some(each => gains(each, sendsKey) || gains(each, one => !savesDuplicates(one))) ||
    requestOf(after, step.request).clients.keys !== requestOf(before, step.request).clients.keys
  const undone = steps.filter(step => gains(step, ({ undo }) => undo !== null))
  const features = [
    undone.length > 0 && `a way to take back ${namesOf(undone)}`,
    ...after.parts.values().flatMap(part => requirementsOfPart(part, before.parts.get(part.name))),
    steps.some(step => needsFencing(before, step)) && 'a failover that keeps reads away from the former primary',
  ].filter(feature => feature !== false)
  const repeated = steps.filter(step => !step.undoes && reliesOnId(step))
  const saves = withAction(repeated, 'save').filter(({ unique }) => unique)
  const lists = repeated.filter(isListStep)
  const calls = repeated.filter(isCall).filter(({ key, steps }) => key && steps.length === 0)
  const providers = joinWithAnd([...new Set(calls.map(({ target }) => target.called))])
  return [
    features.length > 0 && `This needs ${joinWithAnd([...new Set(features)])}.`,
    saves.length > 0 &&
      `Store the request's key with ${namesOf(saves)} under a unique constraint. Treat a duplicate as saved, so that a retry goes on and gets the same OK.`,
    saves.length > 0 &&
      'To add the constraint in PostgreSQL without blocking writes, use CREATE UNIQUE INDEX CONCURRENTLY with no lock_timeout. If it fails, resolve any duplicates, drop the invalid index and try again.',
    lists.length > 0 && `Changing ${namesOf(lists)} must be safe to repeat, which a plain append or decrement is not.`,
    calls.length > 0 && `Keys must be honoured by ${providers}, or ${namesOf(calls)} can repeat.`,
    calls.length > 0 && repeats.length > 0 && 'If they are not, apply this only if a repeat is better than a loss.',
  ].filter(sentence => sentence !== false)
}

// What real products have to offer for a change to work as it does in the model.
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { hasPrimaryAndReplicas, type Part } from '../reading/parts.ts'
import { type DesignPlan, requestOf } from '../reading/plan.ts'
import type { ReadStep, Step } from '../reading/steps.ts'
import { flatten, isCall, isListStep, savesDuplicates, sendsKey, withAction, withAncestors } from '../reading/steps.ts'
import { readsReplica } from './compare-plans.ts'
import { namesOf } from './tactic.ts'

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

/** A read that moves to the primary is fresh only if a former primary can no longer answer it. */
const needsFencing = (before: DesignPlan, step: ReadStep): boolean => {
  const was = before.steps.get(step.id)
  return was !== undefined && readsReplica(was) && !readsReplica(step) && hasPrimaryAndReplicas(step.target)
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
    withAction(steps, 'read').some(read => needsFencing(before, read)) &&
      'a failover that keeps reads away from the former primary',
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

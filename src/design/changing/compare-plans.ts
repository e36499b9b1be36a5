// What a change means for the real system, as far as the two plans show it without a run.
import { joinWithAnd } from '../../kernel/join-words.ts'
import { flatten, isListStep, type Part, type Plan, requestOf, type Step } from '../reading/plan.ts'
import { namesOf, withAncestors } from './tactic.ts'

const needsOfPart = (part: Part, was: Part | undefined): readonly (string | false)[] => {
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
    isNew && part.replication === 'semi-synchronous' && 'a database that waits for a replica',
    part.merges && !was.merges && 'a database that merges concurrent writes',
  ]
}

/** What real products have to offer for the change to work as it does here, in sentences. */
export const needsOfChange = (before: Plan, after: Plan, repeats: readonly Step[]): readonly string[] => {
  const steps = [...after.steps.values()]
  const gains = (step: Step, option: 'key' | 'unique' | 'undo'): boolean =>
    !!step[option] && !(before.steps.get(step.id) ?? step)[option]
  const reliesOnId = (step: Step): boolean =>
    flatten(repeats).some(({ id }) => id === step.id) ||
    withAncestors(step).some(each => gains(each, 'key') || gains(each, 'unique')) ||
    requestOf(after, step.request).clients.keys !== requestOf(before, step.request).clients.keys
  const repeated = steps.filter(step => !step.undoes && reliesOnId(step))
  const saves = namesOf(repeated.filter(({ action, unique }) => action === 'save' && unique))
  const lists = namesOf(repeated.filter(isListStep))
  const calls = repeated.filter(({ key, steps }) => key && steps.length === 0)
  const providers = joinWithAnd([...new Set(calls.map(({ target }) => target.called))])
  const undone = namesOf(steps.filter(step => gains(step, 'undo')))
  const products = [...after.parts.values()].flatMap(part => needsOfPart(part, before.parts.get(part.name)))
  const needs = joinWithAnd([
    ...new Set([undone && `a way to take back ${undone}`, ...products].flatMap(need => need || [])),
  ])
  return [
    needs && `This needs ${needs}.`,
    saves &&
      `Store the request's key with ${saves} under a unique constraint. Treat a duplicate as saved, so that a retry goes on and gets the same OK.`,
    lists && `Changing ${lists} must be safe to repeat, which a plain append or decrement is not.`,
    providers && `If keys are ignored by ${providers}, ${namesOf(calls)} can repeat.`,
    providers && repeats.length > 0 ? 'In that case, apply this only if a repeat is better than a loss.' : '',
  ].filter(Boolean)
}

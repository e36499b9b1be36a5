// What a change means for the real system, as far as the two plans show it without a run.
import { joinWithAnd } from '../../kernel/join-words.ts'
import type { Part, Plan } from '../reading/plan.ts'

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

/** What real products have to offer for the change to work as it does here. Each phrase follows "This needs". */
export const needsOfChange = (before: Plan, after: Plan): readonly string[] => {
  const twins = [...after.steps.values()].map(step => ({ step, was: before.steps.get(step.id) ?? step }))
  const reliesOnKey = ({ step, was }: (typeof twins)[number]): boolean =>
    step.key && step.steps.length === 0 && (!was.key || step.retries > was.retries)
  const keyed = [...new Set(twins.filter(reliesOnKey).map(({ step }) => step.target.called))]
  const undone = twins.filter(({ step, was }) => step.undo && !was.undo).map(({ step }) => `the ${step.name}`)
  const constrained = twins.filter(({ step, was }) => step.unique && !was.unique).map(({ step }) => `the ${step.name}`)
  return [
    constrained.length > 0 && `a unique constraint on ${joinWithAnd([...new Set(constrained)])}`,
    keyed.length > 0 && `${joinWithAnd(keyed)} to honour idempotency keys`,
    undone.length > 0 && `a way to take back ${joinWithAnd([...new Set(undone)])}`,
    ...new Set([...after.parts.values()].flatMap(part => needsOfPart(part, before.parts.get(part.name)))),
  ].filter(need => need !== false)
}

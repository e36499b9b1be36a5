// For each cause, the changes that are worth a try, the most modest first. The review runs each before it
// recommends it.
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import type { Mechanism } from '../explaining/mechanisms.ts'
import { ATOMICITY_TACTICS as atomicity } from './atomicity-tactics.ts'
import { AVAILABILITY_TACTICS as serve } from './availability-tactics.ts'
import { DATABASE_TACTICS as database } from './database-tactics.ts'
import { FRESHNESS_TACTICS as fresh } from './freshness-tactics.ts'
import { REPEAT_TACTICS as repeat } from './repeat-tactics.ts'
import type { Candidate, RemedyInput, Tactic } from './tactic.ts'

const CAPACITY = [serve.moreWorkers, serve.muchMoreWorkers, serve.useCache, serve.useReplicas, serve.bigMachine]
const PATIENCE = [serve.goWithout, serve.longerTimeouts]
const CONTAINMENT = [serve.failInTime, serve.failFast, serve.muchMoreWorkers]
const DURABILITY = [database.confirmWithReplica, database.usePrimary, database.raft]
/** A promise that only ties two writes together needs no further machine. */
const LOST_WRITE = [atomicity.loseTogether, ...DURABILITY]
const DELIVERY = [repeat.deliverSlower, repeat.deliverMore]
const ATOMICITY = [atomicity.commitTogether, atomicity.outbox]

/** A stuck job is blamed on its queue, but it is the job's own call that times out. */
const waitLongerInJob: Tactic = problem =>
  serve.longerTimeouts({ ...problem, part: problem.blamed[0]?.target ?? problem.part })

const outboxOrFailJob: Tactic = problem => (problem.part.kind === 'queue' ? atomicity.outbox : repeat.failJob)(problem)

const TACTICS_BY_CAUSE: { readonly [mechanism in Mechanism]?: readonly Tactic[] } = {
  'message-lost': [serve.addRetries, serve.retryAtClients],
  'machine-down': [
    serve.checkHealth,
    serve.failOverAtCallers,
    serve.goWithout,
    serve.useCache,
    serve.addRetries,
    serve.retryAtClients,
  ],
  'breaker-open': [serve.goWithout],
  'failed-health-checks': [serve.relaxChecks, serve.addMachine],
  'no-primary': [serve.failOverSooner],
  'no-majority': [database.raft],
  'replica-missing': DURABILITY,
  'slow-replica': [...DURABILITY, serve.longerTimeouts],
  overloaded: CAPACITY,
  'growing-queue': [repeat.longerVisibility, ...CAPACITY],
  shed: CAPACITY,
  stampede: [serve.shareMisses, serve.bigMachine],
  'slow-reads': [serve.useCache, ...CAPACITY],
  slowed: [serve.muchMoreWorkers, ...PATIENCE, serve.useCache, serve.bigMachine],
  'slow-provider': PATIENCE,
  'no-answer': PATIENCE,
  'too-far': [serve.readNearest, serve.useCache, ...PATIENCE],
  'workers-blocked': [serve.muchMoreWorkers, serve.failFast],
  'outage-spreads': CONTAINMENT,
  'slow-optional': CONTAINMENT,
  'long-timeout': [serve.failInTime, serve.failFast],
  'retry-storm': [serve.fewerRetries, ...CAPACITY],
  'dead-letter': DELIVERY,
  'stuck-job': [waitLongerInJob],
  'stale-cache': [fresh.shortTtl, fresh.invalidate, fresh.readDatabase],
  'missed-invalidation': [fresh.shortTtl, fresh.readDatabase],
  'stale-set': [fresh.leases, fresh.shortTtl, fresh.readDatabase],
  'shared-old-read': [fresh.leases, fresh.readDatabase],
  'stale-refill': [fresh.readLatest, fresh.shortTtl, fresh.readDatabase],
  // A write that waits for one replica can still be missing from another, or from a former primary.
  'replica-lag': [fresh.readLatest, database.usePrimary, database.raft],
  'stale-copy': [fresh.readLatest, database.raft],
  'retries-multiply': [serve.fewerRetries],
  'retry-without-key': [repeat.sendKeys],
  'call-without-key': [repeat.sendKeys],
  'check-then-record': [repeat.sendKeys],
  'early-redelivery': [repeat.longerVisibility, repeat.sendKeys],
  'no-unique-constraint': [repeat.unique],
  'gap-between-steps': ATOMICITY,
  'unknown-outcome': ATOMICITY,
  'skipped-check': [repeat.sendKeys],
  'dual-write': [atomicity.outbox],
  'job-before-commit': [atomicity.outbox],
  'partial-undo': [atomicity.undoEarlier],
  'undone-too-soon': DELIVERY,
  'refused-halfway': [atomicity.undoEarlier],
  'skipped-step': [outboxOrFailJob, repeat.failJob],
  'marked-too-early': [...ATOMICITY, atomicity.recordLast],
  'write-missing': LOST_WRITE,
  'only-copy': LOST_WRITE,
  'lost-in-failover': LOST_WRITE,
  'split-brain': LOST_WRITE,
  'lost-update': [database.applyAtomically, ...DURABILITY],
  'check-then-act': [database.applyAtomically, ...DURABILITY],
  'last-write-wins': [database.mergeWrites, ...DURABILITY],
  'never-copied': DURABILITY,
  'independent-copies': DURABILITY,
  'quorum-race': DURABILITY,
}

/** Each candidate applies one tactic to all the `problems`. It may still leave the design as it is, or invalid. */
export const candidatesFor = (mechanism: Mechanism, ...problems: readonly RemedyInput[]): readonly Candidate[] =>
  [...new Set(TACTICS_BY_CAUSE[mechanism])].flatMap(tactic => {
    const proposals = problems.flatMap(problem => tactic(problem) ?? []).filter(({ changes }) => changes.length > 0)
    const [first] = proposals
    if (first === undefined || proposals.length < problems.length) return []
    const elsewhere = joinWithAnd(problems.slice(1).map(({ part }) => part.called))
    const isSaidAlike = proposals.every(({ says }) => says === first.says)
    const changes = proposals.flatMap(each => each.changes)
    return {
      ...first,
      says: isSaidAlike ? first.says : `${first.says}, and do the same for ${elsewhere}`,
      repeats: proposals.flatMap(({ repeats = [] }) => repeats),
      changes: [...new Map(changes.map(change => [JSON.stringify(change), change])).values()],
    }
  })

// What to tell the owner of a design when no local change removes a finding.
import type { Mechanism } from '#/design/explaining/mechanisms.ts'

interface Pattern {
  readonly causes: readonly Mechanism[]
  /** Completes the sentence "The usual pattern is ...". */
  readonly name: string
  readonly decision: string
  /** The lesson to recommend (default: that of the cause). */
  readonly lesson?: string
}

export const PATTERNS: readonly Pattern[] = [
  {
    causes: ['gap-between-steps', 'unknown-outcome', 'undo-lost', 'partial-undo', 'undone-too-soon', 'refused-halfway'],
    name: 'a saga that stores its progress, or a reconciliation job',
    decision: 'Decide whether a half-done request is finished or undone, and what the customer is told until then.',
    lesson: 'onward/transactions',
  },
  {
    causes: ['skipped-step'],
    name: 'a reconciliation job',
    decision:
      'Decide who makes up for the step later. Failing instead invites a retry, which repeats the steps before it.',
    lesson: 'onward/transactions',
  },
  {
    causes: ['dual-write', 'job-before-commit'],
    name: 'a transactional outbox',
    decision:
      'Decide which steps must have succeeded before this work may start, and whether it may come after the OK.',
    lesson: 'onward/transactions',
  },
  {
    causes: ['write-in-queue', 'confirmed-too-early', 'answered-too-early'],
    name: 'a "pending" status, with a confirmation later',
    decision: 'Decide whether the customer waits for this step, or gets an OK that only means "received".',
  },
  {
    causes: ['marked-too-early'],
    name: 'an idempotent consumer, which commits a marker of its own together with its work',
    decision: 'Decide whose work the record stands for, and whether losing that work is worse than repeating it.',
  },
  {
    causes: ['retry-without-key', 'call-without-key'],
    name: 'an idempotency key that is stored with the outcome of its request',
    decision:
      'Decide what a repeat gets if the first attempt has failed or was undone. Turning retries off is no cure, because a customer without an answer tries again.',
  },
  {
    causes: ['late-write'],
    name: 'a conditional write, which the database refuses if it has a newer version',
    decision:
      'Decide what puts the writes in order, and what happens to one that is refused. Turning retries off is no cure, because a write whose customer has given up can land just as late. A design has no versions, so once your writes carry them, put the day of this fault into the promise\'s "accepted".',
  },
  {
    causes: ['fallback-repeats'],
    name: 'to retry with the same key, and fall back only after a definite failure',
    decision: 'Decide whether a request with an unknown outcome should wait, or risk being done twice.',
  },
  {
    causes: ['dead-letter', 'poison-job'],
    name: 'a dead-letter queue with an alert',
    decision: 'Decide how long a job may keep failing, and who then repairs it and sends it again.',
  },
  {
    causes: ['no-primary', 'no-majority'],
    name: 'a recovery time objective',
    decision: 'Decide how long the database may be away. A quicker failover mistakes more pauses for crashes.',
  },
  {
    causes: ['slowed', 'slow-provider', 'no-answer', 'too-far', 'message-lost', 'machine-down', 'breaker-open'],
    name: 'graceful degradation',
    decision: 'Decide whether the request may go without this step, may finish it after the OK, or has to fail.',
    lesson: 'challenges/containing-failure',
  },
  {
    causes: ['workers-blocked', 'outage-spreads', 'slow-optional'],
    name: 'a bulkhead: separate workers for each kind of work',
    decision: 'Decide which work must always find a free worker, and which may be refused.',
    lesson: 'failures/too-late',
  },
]

// When a run has nothing left to do, when it never will finish, and which stretches it can skip.
import { msToUs } from '#/engine/kernel/time.ts'
import { FACT_LABELS } from '#/engine/kernel/trace-texts.ts'
import { OUTBOX_KEY } from '#/engine/protocols/queues/relay.ts'
import { POLL_INTERVAL_MS } from '#/engine/protocols/services/app.ts'
import { nodeView } from '#/engine/sim/simulator.ts'
import type { SimSpec } from '#/engine/sim/spec.ts'
import type { World } from '#/engine/sim/world.ts'
import { heartbeatMsOf } from '../compiling/machine-setup.ts'
import { SLOWDOWN } from '../faults/slow-acts.ts'
import { failsOver, isReplicated, longestCheckMsOf } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { consumersOf, longestDistanceMsOf, partOf, partsOfKind, patienceMsOf } from '../reading/plan.ts'
import { longestWorkMsOf } from '../reading/step-times.ts'
import { withAction } from '../reading/steps.ts'

/** These timers never stop firing, so they are no sign of unfinished work. */
const ROUTINE_TIMERS = new Set(['heartbeat', 'election', 'beat', 'elect', 'gossip', 'probe', 'poll', 'check'])

const HEARTBEATS_TO_CATCH_UP = 6
/** Five rounds of anti-entropy. */
const GOSSIP_MS = 5000
const CHECKS_TO_SETTLE = 3
/** Health checks at longer intervals than this are cheap to simulate, so they are never skipped. */
const MAX_SKIPPED_CHECK_MS = 2000
/** How often a job may fail after the last sign of progress before it counts as one that never finishes. */
const ROUNDS_TO_STALL = 3

export interface RestTimes {
  /** After this much quiet, all copies agree and every queue has been polled. */
  readonly settleUs: number
  /** After this much quiet, a stretch in which only routine timers fire can be skipped. */
  readonly skipAfterUs: number
  /** Work that has made no progress for this long never will. */
  readonly stallUs: number
  isSkipped(timer: string): boolean
}

/** The longest that a job can take from one delivery to the next. */
const longestRoundMsOf = (plan: DesignPlan): number =>
  Math.max(
    0,
    ...withAction(plan.steps.values(), 'enqueue').flatMap(({ at, steps }) =>
      consumersOf(plan, at).map(app => at.redeliverMs + longestWorkMsOf(app, steps)),
    ),
  )

/** The longest that work for a request can go on. Servers do not stop when their customer or caller gives up. */
const longestRequestMsOf = (plan: DesignPlan): number => {
  const requestsMs = [...plan.requests.values()].map(
    ({ clients, entry, steps }) => patienceMsOf(clients) + longestWorkMsOf(entry, steps),
  )
  const restMs = Math.max(0, ...partsOfKind(plan, 'app').map(app => app.restMs))
  const takesMs = Math.max(0, ...[...plan.parts.values()].map(part => ('takesMs' in part ? part.takesMs : 0)))
  return Math.max(...requestsMs) + SLOWDOWN * (restMs + takesMs)
}

export const restTimesOf = (plan: DesignPlan): RestTimes => {
  const databases = partsOfKind(plan, 'database').filter(isReplicated)
  const catchUpsMs = databases.map(part => (failsOver(part) ? HEARTBEATS_TO_CATCH_UP * heartbeatMsOf(part) : GOSSIP_MS))
  const settleMs = Math.max(1.1 * POLL_INTERVAL_MS, ...catchUpsMs) + 6 * longestDistanceMsOf(plan)
  const checkMs = longestCheckMsOf(plan.parts.values())
  const skipsChecks = checkMs <= MAX_SKIPPED_CHECK_MS
  const failoverMs = Math.max(0, ...databases.map(part => part.failoverMs))
  const jobMs = ROUNDS_TO_STALL * (longestRoundMsOf(plan) + failoverMs)
  return {
    settleUs: msToUs(settleMs),
    skipAfterUs: msToUs(Math.max(settleMs, skipsChecks ? CHECKS_TO_SETTLE * checkMs : 0)),
    stallUs: msToUs(settleMs + CHECKS_TO_SETTLE * checkMs + Math.max(jobMs, longestRequestMsOf(plan))),
    isSkipped: timer => ROUTINE_TIMERS.has(timer) && (skipsChecks || timer !== 'check'),
  }
}

/** The expiry of a cache's entry does not count, because no request waits for it. */
export const hasWorkInProgress = ({ queue, nodes }: World): boolean =>
  queue.some(({ event }) => {
    if (event.type === 'timer') return !ROUTINE_TIMERS.has(event.timer) && !event.timer.startsWith('expire:')
    return event.type === 'deliver' && event.envelope.record.info.op !== undefined
  }) ||
  Object.values(nodes).some(({ inbox }) => inbox.some(item => item.type === 'message' && item.envelope.record.info.op))

export const hasQueuedJobs = (plan: DesignPlan, spec: SimSpec, world: World): boolean =>
  partsOfKind(plan, 'queue')
    .flatMap(({ machines }) => machines.flatMap(({ id }) => nodeView(spec, world, id).facts))
    .some(({ label, amount = 0 }) => (label === FACT_LABELS.queue || label === FACT_LABELS.unacked) && amount > 0)

/** While an outbox has rows, the relay's polls must not be skipped, or the rows would never be sent. */
export const hasOutboxRows = (plan: DesignPlan, spec: SimSpec, world: World): boolean =>
  partsOfKind(plan, 'relay')
    .flatMap(({ database }) => partOf(plan, database).machines)
    .some(({ id }) => {
      const rows = nodeView(spec, world, id).values[OUTBOX_KEY]?.value
      return Array.isArray(rows) && rows.length > 0
    })

/** Whether each database that has a primary has exactly one. */
export const havePrimaries = (plan: DesignPlan, spec: SimSpec, world: World): boolean =>
  partsOfKind(plan, 'database')
    .filter(failsOver)
    .every(part => {
      const primaries = spec.nodes.filter(({ id, protocol }) => {
        const state = plan.machines.get(id)?.part === part && world.nodes[id]?.state
        return state && protocol.authority?.(state) !== undefined
      })
      return primaries.length === 1
    })

export const hasNoFaults = ({ nodes, links }: World): boolean =>
  Object.values(nodes).every(({ status }) => status === 'up') &&
  Object.values(links).every(row => Object.values(row).every(({ cut }) => !cut))

/** The time of the next event that is not skipped. */
export const nextDueUs = ({ queue }: World, { isSkipped }: RestTimes): number => {
  let dueUs = Infinity
  for (const { us, event } of queue) if (event.type !== 'timer' || !isSkipped(event.timer)) dueUs = Math.min(dueUs, us)
  return dueUs
}

// The reads with which a run checks a promise about freshness, on top of its other requests.
import { openingMsOf } from '../compiling/timing.ts'
import { type DataPromise, type Day, isDerived, type ReadPromise } from '../reading/demands.ts'
import { type DesignPlan, requestOf } from '../reading/plan.ts'
import { readsOf, writesOf } from '../reading/promised-steps.ts'
import type { ReadStep } from '../reading/steps.ts'
import { GAP_MS } from './aimed-scenario.ts'
import { after, type Cue, send } from './scenario.ts'

/** One read from each client, and enough of them to meet every replica in turn. */
export const readsAt = (plan: DesignPlan, { request, target }: ReadStep, atMs: number): readonly Cue[] => {
  const replicas = target.reads === 'any' ? target.machines.length : 1
  const count = replicas * requestOf(plan, request).clients.machines.length
  return Array.from({ length: count }, (_, turn) => after(atMs, send(plan, request, turn)))
}

/** A queue may deliver a write again at any time, so the value is read once more when all work has ended. */
export const lastReadsOf = (plan: DesignPlan, promise: ReadPromise): readonly Cue[] => {
  const read = readsOf(plan, promise).find(step => writesOf(plan, step).some(({ isAwaited }) => !isAwaited))
  return read && 'freshMs' in promise
    ? [{ when: { atRest: true }, acts: [], follows: readsAt(plan, read, promise.freshMs + GAP_MS) }]
    : []
}

const PROBE_INTERVAL_MS = 1000
const MAX_PROBES = 12

/** Reads of records that are older than `freshMs`. Ordinary reads ask for the newest, which may always be too young. */
const olderRecordReadsOf = (
  plan: DesignPlan,
  promise: Extract<ReadPromise, { freshMs: number }>,
  timesMs: readonly number[],
): readonly Cue[] =>
  (readsOf(plan, promise).some(({ record }) => record) ? timesMs : []).map((ms, turn) =>
    after(openingMsOf(plan) + ms + promise.freshMs, {
      ...send(plan, promise.request, turn),
      recordAgeMs: promise.freshMs + 1,
    }),
  )

/** Reads after the end of a derived day, because a value may become too old only then. */
export const probesOf = (plan: DesignPlan, day: Day, promises: readonly DataPromise[]): readonly Cue[] => {
  if (!isDerived(day)) return []
  const intervalMs = Math.max(PROBE_INTERVAL_MS, day.lastsMs / MAX_PROBES)
  const writesMs = Array.from(
    { length: Math.ceil(day.lastsMs / intervalMs) + 1 },
    (_, index) => (index + 1) * intervalMs,
  )
  return promises
    .filter(promise => 'freshMs' in promise)
    .flatMap(promise => [
      ...writesMs
        .filter(ms => ms + promise.freshMs > day.lastsMs)
        .map((ms, turn) => after(openingMsOf(plan) + ms + promise.freshMs, send(plan, promise.request, turn))),
      ...lastReadsOf(plan, promise),
      ...olderRecordReadsOf(plan, promise, writesMs),
    ])
}

// A day's fault lasts for seconds, so a promise may survive it only because some limit in the file has not run out yet.
// These faults strike one request, and can be given any length.

import { groupBy } from '#/engine/kernel/group-by.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { MINUTE_MS, SECOND_MS } from '#/engine/kernel/time.ts'
import { openingMsOf } from '../compiling/timing.ts'
import type { DataPromise, Day, Demands } from '../reading/demands.ts'
import { type DesignPlan, patienceMsOf, requestOf } from '../reading/plan.ts'
import { longestMsOf, longestWorkMsOf } from '../reading/step-times.ts'
import { chainTo, type Span } from '../running/spans.ts'
import { struckRequestsOf } from './aimed-faults.ts'
import { AIMED_DAY, aimedScenario, firstTraceOf, rehearse } from './aimed-scenario.ts'
import type { FaultSwitch } from './day-cues.ts'
import { detectionMsOf } from './derived-days.ts'
import { type Detour, dayOfFork, detourTo, NO_DETOUR, refusalForksOf } from './forks.ts'
import { faultKindsAt, type LongFaultKind, type LongFaultScope } from './long-fault-kinds.ts'
import { after, afterEvent, type Cue, type LongFault, type Scenario, send } from './scenario.ts'

/** Deliveries are costly to simulate, so a fault lasts for at most this many, or for a minute if that is longer. */
const MAX_DELIVERIES_TRIED = 300

/** A fault that begins at one moment of a request, and can be run with any length. */
export interface AdjustableFault {
  readonly promises: readonly DataPromise[]
  /** The lengths to try, in whole seconds and the shortest first. Each just outlasts one of the design's limits. */
  readonly lengthsMs: readonly number[]
  /** False if some limit lasts too long to be simulated. */
  readonly outlastsAll: boolean
  scenarioFor(forMs: number): Scenario & { readonly longFault: LongFault }
}

interface Limits {
  /** The times after which something gives up, which a fault should outlast. */
  readonly limitsMs: readonly number[]
  /** The longest fault that can be simulated. */
  readonly maxMs: number
}

/** For how long a call is retried: first by its step, and then by its job's queue or by its callers. */
export const limitsAt = (span: Span): Limits => {
  const { clients, entry, steps } = span.trace.request
  const stepMs = span.step && span.kind === 'call' ? [longestMsOf(span.step)] : []
  const delivery = chainTo(span).findLast(({ kind }) => kind === 'delivery')
  const [queue, worker] = [delivery?.from.part, delivery?.to.part]
  if (queue?.kind !== 'queue' || worker?.kind !== 'app')
    return { limitsMs: [...stepMs, patienceMsOf(clients) + longestWorkMsOf(entry, steps)], maxMs: Infinity }
  const { redeliverMs, maxDeliveries } = queue
  const workMs = longestWorkMsOf(worker, delivery?.step?.steps ?? [])
  return {
    limitsMs: [...stepMs, ...[1, maxDeliveries ?? 1].map(deliveries => deliveries * redeliverMs + workMs)],
    maxMs: Math.max(MINUTE_MS, MAX_DELIVERIES_TRIED * redeliverMs + workMs),
  }
}

/** The run into which a fault is put. */
export interface FaultSetting extends Limits {
  readonly day: Day
  readonly faultIds: readonly string[]
  cuesWith(fault: FaultSwitch, forMs: number): readonly Cue[]
}

export const adjustableFaultOf = (
  { plan, promises }: LongFaultScope,
  kind: LongFaultKind,
  setting: FaultSetting,
): AdjustableFault => {
  const { about, acts, tests } = kind
  const { limitsMs, maxMs, day, faultIds } = setting
  const justBeyond = (ms: number): number => SECOND_MS * (Math.ceil(Math.min(ms, maxMs) / SECOND_MS) + 1)
  const detectionsMs = tests.map(part => detectionMsOf(plan, part)).filter(ms => ms > 0)
  const settlesMs = 2 * Math.max(0, ...detectionsMs)
  return {
    promises,
    lengthsMs: [...new Set([...limitsMs, ...detectionsMs].map(justBeyond))].sort((a, b) => a - b),
    outlastsAll: limitsMs.every(ms => ms <= maxMs),
    scenarioFor: forMs => ({
      ...aimedScenario(setting.cuesWith(acts, forMs), [...faultIds, kind.dayId], day),
      longFault: { day: kind.dayId, about, forMs, settlesMs },
    }),
  }
}

/** The undisturbed path of a request, and those that a decline or an empty stock opens. */
function* pathsOf(plan: DesignPlan, start: readonly Cue[], day: Day) {
  const usual = firstTraceOf(yield* rehearse(plan, start, day))
  const paths = [{ cues: start, day, spans: usual.spans }]
  for (const refusal of refusalForksOf(usual)) {
    const path = { cues: [...start, ...refusal.cues], day: dayOfFork(refusal, day) }
    const { spans } = firstTraceOf(yield* rehearse(plan, path.cues, path.day))
    paths.push({ ...path, spans: spans.filter(({ sent }) => sent.index > refusal.at.index) })
  }
  return paths
}

/** One span for each step and callee, because retries are alike. Calls come first, for their plainer stories. */
const firstSpansOf = (spans: readonly Span[]): readonly Span[] =>
  [...groupBy(spans, ({ kind, step, to }) => `${kind} ${step?.id} ${to.part.name}`).values()]
    .map(([first]) => first)
    .sort((a, b) => Number(a.kind === 'delivery') - Number(b.kind === 'delivery'))

/** The reads that show whether the struck request has left an old value behind. */
export interface ReadChecks {
  readonly limitsMs: readonly number[]
  readonly cues: readonly Cue[]
  /** Counted from the start of the fault. */
  cuesDuring(forMs: number): readonly Cue[]
}

export const NO_READ_CHECKS: ReadChecks = { limitsMs: [], cues: [], cuesDuring: () => [] }

/** The faults that begin as one of the request's calls is sent. */
export function* faultsAlong(
  scope: LongFaultScope,
  request: string,
  day: Day,
  detour: Detour,
  checks = NO_READ_CHECKS,
): Sliced<readonly AdjustableFault[]> {
  const { plan } = scope
  const paths = yield* pathsOf(plan, [...detour.cues, after(openingMsOf(plan), send(plan, request))], day)
  return paths.flatMap(path =>
    firstSpansOf(path.spans).flatMap(span => {
      const { limitsMs, maxMs } = limitsAt(span)
      const setting: FaultSetting = {
        day: path.day,
        faultIds: detour.faultIds,
        limitsMs: [...limitsMs, ...checks.limitsMs],
        maxMs,
        cuesWith: ({ on, off }, forMs) => [
          ...path.cues,
          ...checks.cues,
          afterEvent(span.sent.index, on, after(forMs, ...off), ...checks.cuesDuring(forMs)),
        ],
      }
      return faultKindsAt(scope, span).map(kind => adjustableFaultOf(scope, kind, setting))
    }),
  )
}

/** For the promises about what a request leaves behind. `long-read-faults.ts` has the faults for those about reads. */
export function* longFaultsOf(plan: DesignPlan, { days, promises }: Demands): Sliced<readonly AdjustableFault[]> {
  const faults: AdjustableFault[] = []
  for (const request of new Set(struckRequestsOf(plan, promises))) {
    const own = promises.filter(promise => struckRequestsOf(plan, [promise]).includes(request))
    // A fallback's queue has limits that the usual path never meets.
    const fallbackJobs = requestOf(plan, request).allSteps.filter(step => step.isFallback && step.action === 'enqueue')
    for (const detour of [NO_DETOUR, ...fallbackJobs.map(step => detourTo(step))])
      faults.push(...(yield* faultsAlong({ plan, days, promises: own }, request, AIMED_DAY, detour)))
  }
  return faults
}

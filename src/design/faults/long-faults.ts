// A day's fault lasts for seconds, so a promise may survive it only because some limit in the file has not run out yet.
// These faults strike one request, and can be given any length.

import { groupBy } from '#/engine/kernel/group-by.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { MINUTE_MS, SECOND_MS } from '#/engine/kernel/time.ts'
import { nearestFirst, spreadsReads } from '../compiling/app-steps.ts'
import { openingMsOf } from '../compiling/compile-plan.ts'
import { type DataPromise, type Day, type Demands, freshMsOf, isAboutReads } from '../reading/demands.ts'
import { hasNoPrimary, type Machine } from '../reading/parts.ts'
import { type DesignPlan, patienceMsOf, requestOf } from '../reading/plan.ts'
import { type ReadAndWrite, readsAndWritesOf, readsOwnWrite } from '../reading/promised-steps.ts'
import { longestMsOf, longestWorkMsOf } from '../reading/step-times.ts'
import type { ReadStep } from '../reading/steps.ts'
import { chainTo, type Span } from '../running/spans.ts'
import { struckRequestsOf } from './aimed-faults.ts'
import { AIMED_DAY, AMPLE_STOCK_DAY, aimedScenario, firstTraceOf, GAP_MS, rehearse } from './aimed-scenario.ts'
import type { FaultSwitch } from './day-cues.ts'
import { detectionMsOf } from './derived-days.ts'
import { dayOfFork, detourTo, NO_DETOUR, refusalForksOf } from './forks.ts'
import { lateValuesOf } from './late-values.ts'
import {
  faultKindsAt,
  faultKindsOfPlaces,
  freezeOf,
  type LongFaultKind,
  type LongFaultScope,
  stallOf,
} from './long-fault-kinds.ts'
import { readsAt } from './probes.ts'
import { after, afterEvent, type Cue, dayIdOf, type LongFault, ON_COMPLETION, type Scenario, send } from './scenario.ts'
import { timingOf } from './step-timing.ts'

/** Each delivery costs events, so no fault spans more than this many, unless they all fit into a minute. */
const MAX_DELIVERIES_TRIED = 300

/** A fault at one moment of a request, whose length is still open. */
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

/** How long a call is tried again: by its step, and then by its job's queue or by its callers. */
const limitsAt = (span: Span): Limits => {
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
interface FaultSetting extends Limits {
  readonly day: Day
  readonly faultIds: readonly string[]
  cuesWith(fault: FaultSwitch, forMs: number): readonly Cue[]
}

const adjustableFaultOf = (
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

/** The tries and redeliveries of a step are all alike. Calls come first, because their faults make plainer stories. */
const firstSpansOf = (spans: readonly Span[]): readonly Span[] =>
  [...groupBy(spans, ({ kind, step, to }) => `${kind} ${step?.id} ${to.part.name}`).values()]
    .map(([first]) => first)
    .sort((a, b) => Number(a.kind === 'delivery') - Number(b.kind === 'delivery'))

/** The reads that show whether the struck request has left an old value behind. */
interface ReadChecks {
  readonly limitsMs: readonly number[]
  readonly cues: readonly Cue[]
  /** Counted from the start of the fault. */
  cuesDuring(forMs: number): readonly Cue[]
}

const NO_READ_CHECKS: ReadChecks = { limitsMs: [], cues: [], cuesDuring: () => [] }

/** The faults that begin as one of the request's calls is sent. */
function* faultsAlong(
  scope: LongFaultScope,
  request: string,
  day: Day,
  detour = NO_DETOUR,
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

/** A cache asks the replicas in turn. After these reads, whose entries have expired by then, it is this one's turn. */
const warmUpOf = (plan: DesignPlan, read: ReadStep, replica: Machine | undefined, readMs: number) => {
  const { at, target, request } = read
  if (at.kind !== 'cache' || replica === undefined || !spreadsReads(target)) return { cues: [], takesMs: 0 }
  const order = nearestFirst(plan, at.machines[0], target)
  // The first miss goes to the second machine.
  const turns = (order.indexOf(replica) + order.length - 1) % order.length
  const turnMs = at.ttlMs + readMs + GAP_MS
  return {
    cues: Array.from({ length: turns }, (_, turn) => after(openingMsOf(plan) + turn * turnMs, send(plan, request))),
    takesMs: turns * turnMs,
  }
}

interface TimedPair extends ReadAndWrite {
  /** How long an undisturbed request takes. */
  readonly readMs: number
  readonly writeMs: number
}

/** A write that is sent at `atMs` is read when the promise wants the new value, and again as the fault ends. */
const readChecksOf = (plan: DesignPlan, pair: TimedPair, atMs: number): ReadChecks => {
  const { promise, read, readMs, writeMs } = pair
  const limitsMs = [writeMs + freshMsOf(promise) + readMs]
  if (readsOwnWrite(pair)) return { ...NO_READ_CHECKS, limitsMs }
  const due: Cue = { when: ON_COMPLETION, acts: [], follows: readsAt(plan, read, freshMsOf(promise) + GAP_MS) }
  // An entry that is filled at the last moment stays old for the fault and the TTL together.
  const lastFill = (forMs: number): readonly Cue[] =>
    read.at.kind === 'cache' ? [after(forMs - readMs - GAP_MS, send(plan, read.request))] : []
  return {
    limitsMs,
    cues: [{ ...after(atMs), follows: [due] }],
    cuesDuring: forMs => [...lastFill(forMs), ...readsAt(plan, read, forMs)],
  }
}

/** The fault begins `delayMs` before the client `turn` sends the write. A cache is made to ask `replica` next. */
const faultThenWrite = (
  plan: DesignPlan,
  pair: TimedPair,
  turn: number,
  delayMs: number,
  replica?: Machine,
): FaultSetting => {
  const { read, write, readMs } = pair
  const detour = detourTo(read, write)
  const warmUp = warmUpOf(plan, read, readsOwnWrite(pair) ? undefined : replica, readMs)
  const startMs = openingMsOf(plan) + warmUp.takesMs
  const sentMs = startMs + delayMs + GAP_MS
  const checks = readChecksOf(plan, pair, sentMs)
  const writes = readsOwnWrite(pair) ? readsAt(plan, read, sentMs) : [after(sentMs, send(plan, write.request, turn))]
  return {
    day: AMPLE_STOCK_DAY,
    faultIds: detour.faultIds,
    // The write may have to look for a machine that answers.
    limitsMs: checks.limitsMs.map(ms => delayMs + patienceMsOf(requestOf(plan, write.request).clients) + ms),
    maxMs: Infinity,
    cuesWith: ({ on, off }, forMs) => [
      ...detour.cues,
      ...warmUp.cues,
      { ...after(startMs, ...on), follows: [after(forMs, ...off), ...checks.cuesDuring(forMs)] },
      ...writes,
      ...checks.cues,
    ],
  }
}

/** The faults that can keep a write from the read: a stalled replica, a partition, or a frozen server. */
function* faultsOfRead(scope: LongFaultScope, untimed: ReadAndWrite): Sliced<readonly AdjustableFault[]> {
  const { plan, days } = scope
  const { read, write } = untimed
  const [reading, writing] = [yield* timingOf(plan, read), yield* timingOf(plan, write)]
  const pair = { ...untimed, readMs: Math.ceil(reading.doneMs), writeMs: writing.doneMs }
  const [detour, store] = [detourTo(read, write), read.target]
  const turns = readsOwnWrite(pair) ? [0] : [...requestOf(plan, write.request).clients.machines.keys()]
  const canLag = days.some(({ title }) => title === dayIdOf('lag', store))
  const replicas = canLag ? store.machines.slice(hasNoPrimary(store) ? 0 : 1) : []
  // A former primary is out of date only once its successor has confirmed a write.
  const delaysMs = [...new Set([0, detectionMsOf(plan, store)])]
  const splits = store.machines.length > 1 ? [...faultKindsOfPlaces(plan, days), freezeOf(store.machines[0])] : []
  const faultBefore = (kind: LongFaultKind, turn: number, delayMs: number, replica?: Machine): AdjustableFault =>
    adjustableFaultOf(scope, kind, faultThenWrite(plan, pair, turn, delayMs, replica))
  return [
    ...turns.flatMap(turn => replicas.map(replica => faultBefore(stallOf(plan, replica), turn, 0, replica))),
    ...turns.flatMap(turn => splits.flatMap(split => delaysMs.map(ms => faultBefore(split, turn, ms)))),
    ...(yield* faultsAlong(scope, write.request, AMPLE_STOCK_DAY, detour, readChecksOf(plan, pair, openingMsOf(plan)))),
    ...(yield* lateValuesOf(plan, pair)).map(({ span, extraMs, cuesFor }) => {
      const { limitsMs, maxMs } = limitsAt(span)
      return adjustableFaultOf(scope, freezeOf(span.from), {
        day: AMPLE_STOCK_DAY,
        faultIds: detour.faultIds,
        limitsMs: [0, ...limitsMs].map(ms => ms + extraMs),
        maxMs: maxMs + extraMs,
        cuesWith: (_, forMs) => cuesFor(forMs),
      })
    }),
  ]
}

export function* longFaultsOf(plan: DesignPlan, { days, promises }: Demands): Sliced<readonly AdjustableFault[]> {
  const faults: AdjustableFault[] = []
  for (const request of new Set(struckRequestsOf(plan, promises))) {
    const own = promises.filter(promise => struckRequestsOf(plan, [promise]).includes(request))
    // A fallback's queue has limits that the usual path never meets.
    const fallbackJobs = requestOf(plan, request).allSteps.filter(step => step.isFallback && step.action === 'enqueue')
    for (const detour of [NO_DETOUR, ...fallbackJobs.map(step => detourTo(step))])
      faults.push(...(yield* faultsAlong({ plan, days, promises: own }, request, AIMED_DAY, detour)))
  }
  for (const promise of promises.filter(isAboutReads))
    for (const pair of readsAndWritesOf(plan, promise))
      faults.push(...(yield* faultsOfRead({ plan, days, promises: [promise] }, pair)))
  return faults
}

// The long faults that can keep a write from a later read: a stalled replica, a partition, or a frozen server.
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { nearestFirst, spreadsReads } from '../compiling/app-steps.ts'
import { openingMsOf } from '../compiling/timing.ts'
import { type Demands, freshMsOf, isAboutReads } from '../reading/demands.ts'
import { hasNoPrimary, type Machine } from '../reading/parts.ts'
import { type DesignPlan, patienceMsOf, requestOf } from '../reading/plan.ts'
import { type ReadAndWrite, readsAndWritesOf, readsOwnWrite } from '../reading/promised-steps.ts'
import type { ReadStep } from '../reading/steps.ts'
import { AMPLE_STOCK_DAY, GAP_MS } from './aimed-scenario.ts'
import { detectionMsOf } from './derived-days.ts'
import { detourTo } from './forks.ts'
import { lateValuesOf } from './late-values.ts'
import { faultKindsOfPlaces, freezeOf, type LongFaultKind, type LongFaultScope, stallOf } from './long-fault-kinds.ts'
import type { AdjustableFault, FaultSetting, ReadChecks } from './long-faults.ts'
import { adjustableFaultOf, faultsAlong, limitsAt, NO_READ_CHECKS } from './long-faults.ts'
import { readsAt } from './probes.ts'
import { after, type Cue, dayIdOf, ON_COMPLETION, send } from './scenario.ts'
import { timingOf } from './step-timing.ts'

/** A cache asks the replicas in turn. These earlier reads make `replica` the next, and leave no entry behind. */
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

function* faultsOfRead(scope: LongFaultScope, untimed: ReadAndWrite): Sliced<readonly AdjustableFault[]> {
  const { plan, days } = scope
  const { read, write } = untimed
  const [reading, writing] = [yield* timingOf(plan, read), yield* timingOf(plan, write)]
  const pair = { ...untimed, readMs: Math.ceil(reading.doneMs), writeMs: writing.doneMs }
  const detour = detourTo(read, write)
  const store = read.target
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

export function* longReadFaultsOf(plan: DesignPlan, { days, promises }: Demands): Sliced<readonly AdjustableFault[]> {
  const faults: AdjustableFault[] = []
  for (const promise of promises.filter(isAboutReads))
    for (const pair of readsAndWritesOf(plan, promise))
      faults.push(...(yield* faultsOfRead({ plan, days, promises: [promise] }, pair)))
  return faults
}

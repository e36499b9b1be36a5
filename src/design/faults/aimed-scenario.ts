import type { Sliced } from '#/engine/kernel/sliced.ts'
import type { Day } from '../reading/demands.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { type DesignRun, runScenario } from '../running/run-scenario.ts'
import type { RequestTrace } from '../running/spans.ts'
import type { Cue, Scenario } from './scenario.ts'

/** Every stock is as the file has it. */
export const FULL_STOCK_DAY: Day = { title: 'aimed faults', about: '', lastsMs: 0, origin: { kind: 'aimed' } }

/** The usual day of an aimed run. Every stock is down to its last item, so that two customers compete for it. */
export const AIMED_DAY: Day = { ...FULL_STOCK_DAY, stock: 1 }

export const SOLD_OUT_DAY: Day = { ...FULL_STOCK_DAY, stock: 0 }

/** For promises about reads, because a request that finds a stock empty never gets to its read. */
export const AMPLE_STOCK_DAY: Day = { ...FULL_STOCK_DAY, stock: 1000 }

/** Too short for a replica to suspect its primary. */
export const REPLICATION_LAG_MS = 400

/** More than the jitter of the network, so that it decides which of two messages arrives first. */
export const GAP_MS = 10

export const aimedScenario = (
  cues: readonly Cue[],
  faultIds: readonly string[] = [],
  day: Day = AIMED_DAY,
): Scenario => ({ day, seed: 1, cues, faultIds })

/** Runs the cues to see which messages they cause, so that faults can be aimed at those. */
export const rehearse = (plan: DesignPlan, cues: readonly Cue[], day: Day = AIMED_DAY): Sliced<DesignRun> =>
  runScenario(plan, aimedScenario(cues, [], day))

export const firstTraceOf = ({ traces }: DesignRun): RequestTrace => traces.values().next().value as RequestTrace

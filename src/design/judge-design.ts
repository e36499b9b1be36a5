// Runs, judges and explains the days of a design.
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { type DayResult, keyOfExample, mergeResults, resultOf } from './explaining/day-result.ts'
import { aimedScenarios } from './faults/aimed-faults.ts'
import { AIMED_DAY } from './faults/aimed-scenario.ts'
import { probesOf } from './faults/probes.ts'
import { judgeLongFaults } from './judge-long-faults.ts'
import { NO_AFTERMATH } from './judging/aftermath.ts'
import { judgeRun } from './judging/judge-run.ts'
import type { Day, Demands } from './reading/demands.ts'
import type { DesignPlan } from './reading/plan.ts'
import { planOf } from './reading/resolve-plan.ts'
import type { Design } from './reading/schema.ts'
import { type DesignRun, runScenario } from './running/run-scenario.ts'

/** A day has to pass with each of these seeds, because a single one can be lucky. */
export const SEEDS: readonly number[] = [1, 2, 3, 4, 5]

/** Runs are not kept, so `onRun` is the only way to see them. It is not called for those with long faults. */
export interface DesignRunObserver {
  readonly onRun?: (run: DesignRun) => void
}

/** Stops at the first run that fails. `soFar` is the result of the seeds that have been run before. */
export function* judgeDay(
  design: Design,
  demands: Demands & DesignRunObserver,
  day: Day,
  seeds: readonly number[] = SEEDS,
  soFar?: DayResult,
): Sliced<DayResult> {
  const plan = planOf(design)
  const cues = probesOf(plan, day, demands.promises)
  let result = soFar
  for (const seed of seeds) {
    const run = yield* runScenario(plan, { day, seed, cues })
    demands.onRun?.(run)
    result = mergeResults(result, resultOf(run, judgeRun(run, demands)))
    if (!result.passes) break
  }
  return result as DayResult
}

const NO_AIMED_RUNS: DayResult = {
  ...NO_AFTERMATH,
  title: AIMED_DAY.title,
  passes: true,
  runs: 0,
  scenario: { day: AIMED_DAY, seed: 1, cues: [] },
  shares: [],
  peakLoads: [],
  backlogs: [],
  queued: [],
  broken: [],
  excused: [],
  tested: [],
  exempted: [],
  bounds: [],
  examples: [],
}

/** Unlike `mergeResults`, this keeps the broken promises of both, because each aimed run has other faults. */
const withAimedRun = (soFar: DayResult, next: DayResult): DayResult => {
  const broken = [...soFar.broken, ...next.broken]
  const byCause = new Map(broken.map(each => [JSON.stringify([each.says, each.mechanism, each.part]), each]))
  return { ...mergeResults(soFar, next), broken: [...byCause.values()] }
}

function* withLongFaults(plan: DesignPlan, demands: Demands, soFar: DayResult): Sliced<DayResult> {
  // If one long fault causes a breach that took two short ones, its story replaces theirs, because it is plainer.
  const plain = soFar.examples.filter(({ scenario }) => (scenario.faultIds?.length ?? 0) < 2).map(keyOfExample)
  const { results, bounds } = yield* judgeLongFaults(plan, demands, key => plain.includes(key))
  const retold = results.flatMap(({ examples }) => examples)
  const merged = results.reduce(withAimedRun, soFar)
  const examples = merged.examples.map(
    example => retold.find(each => keyOfExample(each) === keyOfExample(example)) ?? example,
  )
  return { ...merged, examples, bounds }
}

/** Aims faults at each kind of request that a promise depends on. With `first`, it stops at the first that fails. */
export function* judgeAimedFaults(
  design: Design,
  demands: Demands & DesignRunObserver,
  until: 'first' | 'all' = 'first',
): Sliced<DayResult> {
  const plan = planOf(design)
  let result = NO_AIMED_RUNS
  const isTold = (key: string): boolean => result.examples.some(example => keyOfExample(example) === key)
  for (const series of aimedScenarios(plan, demands))
    for (const scenario of yield* series) {
      const run = yield* runScenario(plan, scenario)
      demands.onRun?.(run)
      result = withAimedRun(result, resultOf(run, judgeRun(run, { served: {}, promises: demands.promises }), isTold))
      // If all runs pass, the screen replays the last one.
      if (result.passes) result = { ...result, scenario }
      else if (until === 'first') return result
    }
  return demands.aimed.includes('long-faults') ? yield* withLongFaults(plan, demands, result) : result
}

/** The titles of the results that `judgeDesign` gives. */
export const resultTitlesOf = ({ days, aimed }: Demands): readonly string[] =>
  [...days, ...(aimed.length > 0 ? [AIMED_DAY] : [])].map(({ title }) => title)

/**
 * Gives a result for each day, and then one for the aimed faults if there are any. The days are first run with one
 * seed, and with the others only if nothing has failed. `onProgress` gets the results so far whenever one changes.
 */
export function* judgeDesign(
  design: Design,
  demands: Demands,
  onProgress: (results: readonly DayResult[]) => void = () => {},
): Sliced<readonly DayResult[]> {
  const results: DayResult[] = []
  const record = (index: number, result: DayResult): void => {
    results[index] = result
    onProgress([...results])
  }
  for (const [index, day] of demands.days.entries())
    record(index, yield* judgeDay(design, demands, day, SEEDS.slice(0, 1)))
  if (demands.aimed.length > 0) record(results.length, yield* judgeAimedFaults(design, demands))
  for (const [index, day] of demands.days.entries())
    if (results.every(({ passes }) => passes))
      record(index, yield* judgeDay(design, demands, day, SEEDS.slice(1), results[index]))
  return results
}

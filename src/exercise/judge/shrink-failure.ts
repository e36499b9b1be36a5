import type { ExerciseScenario } from '../run/scenario.ts'
import { atDefaultTimeOfDay } from '../run/start-date.ts'
import type { ScenarioResult, SolutionRunner } from './solution-runner.ts'

const BUDGET_IN_RERUNS = 25
const MIN_BUDGET_EVENTS = 40_000
const MAX_BUDGET_EVENTS = 600_000

/**
 * The budget is in simulated events. A run with a code error gets only the minimum: if it was costly, the code probably
 * ran wild, and each rerun would fill the memory again.
 */
const budgetFor = ({ codeError, costInEvents }: ScenarioResult): number =>
  codeError === null
    ? Math.min(Math.max(MIN_BUDGET_EVENTS, BUDGET_IN_RERUNS * costInEvents), MAX_BUDGET_EVENTS)
    : MIN_BUDGET_EVENTS

/** The size that shrinking minimises. Counting the seconds favours short runs. */
export const scenarioSizeOf = ({ requests, faults, limitMs = 0 }: ExerciseScenario): number =>
  requests.length + faults.length + Math.floor(limitMs / 1000)

/**
 * Shrinks a failing scenario by removing requests and faults, for as long as the rule stays broken and the budget
 * lasts. As in delta debugging, it removes large chunks first, and then single items. Requests marked `keep` stay.
 * Nothing is ever added, so the result is still a scenario that the exercise allows.
 */
export const shrinkFailure = async (
  runner: SolutionRunner,
  failing: ScenarioResult,
  rule: string,
): Promise<ExerciseScenario> => {
  const maxTotalCost = runner.totalCostInEvents + budgetFor(failing)
  const canAffordRerun = (): boolean => runner.totalCostInEvents <= maxTotalCost - failing.costInEvents
  let best = failing.scenario
  const tryWithout = async (part: 'requests' | 'faults', start: number, end: number): Promise<void> => {
    const rest = best[part].filter((item, index) => index < start || index >= end || ('keep' in item && item.keep))
    if (rest.length === best[part].length || !canAffordRerun()) return
    const candidate = { ...best, [part]: rest }
    const { breaches, scenario } = await runner.run(candidate)
    // The returned `scenario` has only the faults that took effect. For example, a fault that delays a particular
    // message is dropped if that message is no longer sent.
    if (breaches.has(rule)) best = { ...candidate, faults: scenario.faults }
  }
  for (let before = Infinity; scenarioSizeOf(best) < before;) {
    before = scenarioSizeOf(best)
    for (const part of ['requests', 'faults'] as const)
      for (let chunk = best[part].length; chunk >= 1; chunk = chunk === 1 ? 0 : Math.ceil(chunk / 2))
        for (let end = best[part].length; end > 0; end -= chunk) await tryWithout(part, end - chunk, end)
  }
  if (best.startDateMs === undefined) return best
  // The story names the time of day, which would mislead if it played no part.
  const undated = atDefaultTimeOfDay(best)
  return (await runner.run(undated)).breaches.has(rule) ? undated : best
}

import type { TraceEvent } from '../../kernel/trace.ts'
import type { Goal, Lab } from '../definition/lab.ts'
import { findingNamesIn } from './condition-holds.ts'
import type { AnalysisOptions, RunChoice } from './run-state.ts'
import { RunView } from './run-view.ts'
import { advanceRun, idleRunUntil } from './scheduler.ts'
import { startRun } from './start-run.ts'

/**
 * Runs a lab from start to end. The run is determined by the lab and by `choice` (the seed, the knobs and the commands)
 * alone. The result's `trace` is empty unless `options.trace` is set.
 *
 * `startRun` (start-run.ts) creates the world and schedules the commands. `advanceRun` (scheduler.ts) performs one step
 * at a time: a command, a client's request or a simulator event. After each event, `recordEvent` (record-event.ts)
 * updates what is derived from the run, and the returned view exposes the results. The screen shows the same run, event
 * for event, because `Session` calls the same `advanceRun` and merely pauses between calls.
 */
export const runLab = (
  lab: Lab,
  choice: RunChoice,
  options: AnalysisOptions & { readonly trace?: boolean } = {},
): RunView => {
  const untilUs = choice.untilUs ?? lab.untilUs
  const run = startRun(lab, { ...choice, untilUs }, options)
  const trace: TraceEvent[] = []
  for (let event = advanceRun(run, untilUs); event !== undefined; event = advanceRun(run, untilUs)) {
    if (event !== null && options.trace) trace.push(event)
  }
  idleRunUntil(run, untilUs)
  return new RunView(run, trace)
}

/**
 * Runs a lab until the goal is reached or the run ends; `goals` of the result tells which. To save time, it checks no
 * other goal, and detects only the findings that this one names.
 */
export const runToGoal = (lab: Lab, goal: Goal, choice: RunChoice): RunView => {
  const untilUs = choice.untilUs ?? lab.untilUs
  const run = startRun({ ...lab, goals: [goal] }, { ...choice, untilUs }, { findings: findingNamesIn(goal.when) })
  while (!run.ended && run.goals[goal.id] === undefined)
    if (advanceRun(run, untilUs) === undefined) idleRunUntil(run, untilUs)
  return new RunView(run)
}

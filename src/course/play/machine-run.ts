import type { Lab } from '../../engine/lab/definition/lab.ts'
import type { MachineGoal, ResolvedRunDefinition } from '../../engine/lab/definition/tasks.ts'
import { runOfCase, type Trial, trialsOfSolution } from '../../engine/lab/tasks/trial.ts'
import { PLAIN_STAGING } from '../../engine/player/direction.ts'
import { jumpToStop, showResult } from '../../engine/player/playback.ts'
import {
  createStageRun,
  type StageRun,
  setupEndUsOf,
  stageRunAt,
  withDirection,
} from '../../engine/player/stage-run.ts'
import type { Page } from '../lesson/page.ts'
import { drawsMessages } from './page-direction.ts'

/** A case with the learner's routine in it, at its start. It plays until it ends or is lost. */
export const runOfTriedCase = ({ lab, goal, routine }: Trial, index: number, page: Page): StageRun => {
  const run = createStageRun(lab, runOfCase(goal.machine.cases[index]!, routine), page.showsBackgroundTraffic)
  const goals = [{ ...goal, when: { type: 'ended' }, parts: [] } as const]
  return withDirection(run, { ...PLAIN_STAGING, followsMessages: drawsMessages(page), kind: 'test', goals })
}

/** The run behind the screen while the learner operates the machine. It stands where the case has got to. */
export const runOfOpenCase = ({ lab, results }: Trial, index: number): StageRun =>
  stageRunAt(results[index]!.session, setupEndUsOf(lab))

/** The run behind a verdict. It stands at the case's end, and can be played again. */
export const runOfJudgedCase = (trial: Trial, index: number, page: Page): StageRun =>
  jumpToStop(showResult(runOfTriedCase(trial, index, page)))

/** The case that the page shows once the author's solution has been chosen. */
export const solvedCaseOf = (lab: Lab, goal: MachineGoal): ResolvedRunDefinition => {
  const { caseIndex, routine } = trialsOfSolution(lab, goal).at(-1)!
  return runOfCase(goal.machine.cases[goal.machine.finalCase ?? caseIndex]!, routine)
}

import type { Lab } from '../../engine/lab/definition/lab.ts'
import type { MachineGoal, ResolvedRunDefinition } from '../../engine/lab/definition/tasks.ts'
import { openSituationOf, resultOf, runOfCase, type Trial, trialsOfSolution } from '../../engine/lab/tasks/trial.ts'
import { PLAIN_STAGING } from '../../engine/player/direction.ts'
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

/** The run behind the screen: where the learner has to decide, or else the case that the verdict is about. */
export const runOfTrial = (trial: Trial, page: Page): StageRun =>
  openSituationOf(trial) === null
    ? runOfTriedCase(trial, trial.caseIndex, page)
    : stageRunAt(resultOf(trial).session, setupEndUsOf(trial.lab))

/** The case that the page shows once the author's solution has been chosen. */
export const solvedCaseOf = (lab: Lab, goal: MachineGoal): ResolvedRunDefinition => {
  const { caseIndex, routine } = trialsOfSolution(lab, goal).at(-1)!
  return runOfCase(goal.machine.cases[caseIndex]!, routine)
}

import type { Lab } from '../../engine/lab/definition/lab.ts'
import type { MachineGoal, ResolvedRunDefinition } from '../../engine/lab/definition/tasks.ts'
import type { LabSession } from '../../engine/lab/session/session.ts'
import { type CaseResult, runOfCase, type Trial, trialsOfSolution, tryCase } from '../../engine/lab/tasks/trial.ts'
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

const replays = new WeakMap<CaseResult, LabSession>()

/** A case in which the learner was asked plays again, so that its story does not tell of the questions. */
export const sessionOfCase = (trial: Trial, index: number): LabSession => {
  const result = trial.results[index]!
  if (result.kind === 'asks' || !result.session.canUndo) return result.session
  return replays.getOrInsertComputed(result, () => tryCase(trial, trial.goal.machine.cases[index]!).session)
}

/** The run behind the screen while the learner operates the machine. It stands where the case has got to. */
export const runOfOpenCase = (trial: Trial, index: number): StageRun =>
  stageRunAt(sessionOfCase(trial, index), setupEndUsOf(trial.lab))

/** The run behind a verdict. It stands at the case's end, and can be played again. */
export const runOfJudgedCase = (trial: Trial, index: number, page: Page): StageRun =>
  jumpToStop(showResult(runOfTriedCase(trial, index, page)))

/** The case that the page shows once the author's solution has been chosen. */
export const solvedCaseOf = (lab: Lab, goal: MachineGoal): ResolvedRunDefinition => {
  const { caseIndex, routine } = trialsOfSolution(lab, goal).at(-1)!
  return runOfCase(goal.machine.cases[goal.machine.finalCase ?? caseIndex]!, routine)
}

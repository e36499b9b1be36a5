import type { ShowEntry } from '../../course/lesson/page.ts'
import { settingsForEveryKnob } from '../../lab/definition/lab-spec.ts'
import type { PredictionQuestion } from '../../lab/definition/tasks.ts'
import { puzzleTimeLimitUs } from '../../lab/tasks/puzzle.ts'
import { workloadEndUsOf } from '../../player/forecast.ts'
import { createStageRun, restartStageRun, type StageRun, stageRunWithSession } from '../../player/stage-run.ts'
import { sessionWithGoalSolved } from './expected-run.ts'
import type { LessonState, PageTaskState } from './lesson-state.ts'
import { createPuzzleRun } from './puzzle-state.ts'

/** Some runs never end, so a page without a task is played for at most this long. */
const MAX_PLAYED_US = 30e6

const advanceRunTo = (run: StageRun, untilUs: number): StageRun =>
  stageRunWithSession(run, run.session.advanceTo(untilUs))

interface RunForTask extends Pick<LessonState, 'lab' | 'run'> {
  readonly task: PageTaskState | { readonly kind: 'predict'; readonly prediction: PredictionQuestion }
}

export const finalRunsOf = ({ task, lab, run }: RunForTask): readonly StageRun[] => {
  const fresh = { ...run, story: [] }
  if (task.kind === 'goal') return task.goals.map(goal => stageRunWithSession(fresh, sessionWithGoalSolved(lab, goal)))
  if (task.kind === 'predict')
    return [advanceRunTo(createStageRun(lab, task.prediction.run), task.prediction.run.untilUs)]
  if (task.kind === 'answer') return []
  if (task.kind !== 'puzzle') return [advanceRunTo(run, Math.min(lab.untilUs, run.session.nowUs + MAX_PLAYED_US))]
  if (task.puzzle.kind === 'break') {
    const untilUs = puzzleTimeLimitUs(task.lab) ?? task.lab.untilUs + MAX_PLAYED_US
    return [stageRunWithSession(fresh, sessionWithGoalSolved(task.lab, task.puzzle, untilUs))]
  }
  return task.puzzle.scenarios.map(({ run: { untilUs } }, scenarioIndex) =>
    advanceRunTo(createPuzzleRun({ ...task, scenarioIndex }, task.puzzle.solution.settings, run), untilUs),
  )
}

const runsWithSolutionSettingsOf = ({ task, run }: RunForTask): readonly StageRun[] =>
  (task.kind === 'goal' ? task.goals : task.kind === 'puzzle' ? [task.puzzle] : []).map(({ solution }) =>
    restartStageRun(run, settingsForEveryKnob(run.session.lab, solution.settings)),
  )

/** Runs whose pictures the stage must have room for. Those with background clients would take too long to play. */
export const sampleRunsOf = (opening: RunForTask, showList: readonly ShowEntry[]): readonly StageRun[] => {
  if (!showList.some(entry => entry.startsWith('panel='))) return []
  const runsOf = workloadEndUsOf(opening.run.session) === 0 ? finalRunsOf : runsWithSolutionSettingsOf
  return [opening.run, ...runsOf(opening)]
}

import type { Page } from '#/course/content/lesson/page.ts'
import { runOfOpenCase } from '#/course/content/play/machine-run.ts'
import { currentPageOf } from '#/course/content/play/page-position.ts'
import type { DefinitionPath } from '#/engine/lab/definition/lab-error.ts'
import { visitOfTrial } from '#/engine/player/machine/visit.ts'
import { decisionsOf, type Trial, trialsOfSolution } from '#/engine/player/tasks/trial.ts'
import type { LessonState } from '../screens/lesson/lesson-state.ts'
import { pageStageOf } from '../screens/lesson/page-run.ts'
import { showsWholeStage } from '../screens/lesson/stage-plan.ts'
import { routineOfPage } from '../screens/lesson/tasks/kinds.ts'
import { numberedControls } from '../screens/lesson/tasks/routine-lines.ts'
import type { RoutineState } from '../screens/lesson/tasks/routine-state.ts'
import { lineWidth, plainText } from '../terminal/line.ts'
import { layoutOf, PAGE_TERMINAL_SIZE } from '../widgets/screen/layout.ts'
import { findFogProblem } from './check-fog.ts'

interface Problem {
  readonly problem: string
  readonly labPath?: DefinitionPath
}

const layout = layoutOf(PAGE_TERMINAL_SIZE)
/** The indent and the digit take the rest. */
const LABEL_COLUMNS = layout.stageColumns - 5

const straySettingOf = ({ startScript, jumpToCondition, offeredKeys, stops, task }: Page): string | undefined => {
  if (task.kind === 'goal' && task.goals.length > 1) return 'a second goal'
  const settings = { start: startScript, at: jumpToCondition, keys: offeredKeys[0], stop: stops }
  const [name] = Object.entries(settings).find(([, value]) => (value ?? null) !== null) ?? []
  return name && `"${name}:"`
}

const stateAt = (state: RoutineState, trial: Trial): RoutineState => ({
  ...state,
  run: runOfOpenCase(trial, trial.caseIndex),
  task: { ...state.task, visit: visitOfTrial(trial) },
})

/** What is wrong with a page on which the learner operates a machine, along the way of its solution. */
export const findMachineProblems = (page: LessonState): readonly Problem[] => {
  const { lab } = page
  const task = routineOfPage(page)
  if (task === null) return []
  const stray = straySettingOf(currentPageOf(page))
  if (stray) return [{ problem: `the goal ${task.goal.id} sets up and stops its own runs; remove ${stray}` }]
  const state = { ...page, task }
  const path = ['goals', lab.goals.indexOf(task.goal)]
  const fogProblem = findFogProblem(task.goal.machine, lab, currentPageOf(page))
  if (fogProblem) return [{ problem: fogProblem, labPath: [...path, 'fog'] }]
  const deciding = trialsOfSolution(lab, task.goal).flatMap(decisionsOf)
  const tooLong = deciding
    .flatMap(trial => numberedControls(stateAt(state, trial)))
    .find(({ text }) => lineWidth(text) > LABEL_COLUMNS)
  const isTooTall = deciding.some(trial => !showsWholeStage(pageStageOf(stateAt(state, trial)), layout))
  return [
    tooLong && {
      problem: `"${plainText(tooLong.text)}" is longer than the ${LABEL_COLUMNS} columns of a choice; shorten it`,
      labPath: path,
    },
    isTooTall && {
      problem: 'the picture, the rows and the choices do not fit a terminal of 80x24; show fewer',
      labPath: [...path, 'knows'],
    },
  ].flatMap(problem => problem || [])
}

import { foldProgress, type Progress } from '../../course/learner/progress.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Page } from '../../course/lesson/page.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { startQuiz } from '../quiz/quiz-state.ts'
import { layoutOf, PAGE_TERMINAL_SIZE } from '../screen/layout.ts'
import { nodesWithOverlongCardText } from '../stage/stage.ts'
import type { StageRun } from '../stage/stage-run.ts'
import { createTheme } from '../theme.ts'
import { findStageProblems } from './check-stage.ts'
import { fullWidthPageFitErrors } from './full-width-page.ts'
import { initialLessonStateAt, type LessonState } from './lesson-state.ts'
import { pageLines } from './page-lines.ts'
import { isSolutionPlayableByHand } from './play-solution.ts'
import { createPuzzleRun, type PuzzleTaskState, withScenarioResults } from './puzzle-state.ts'

/**
 * A problem with a page, such as text that does not fit. `problem` is a message that tells the lesson's author what to
 * fix.
 */
export interface PageProblem {
  readonly page: Page
  readonly problem: string
  /** The line number to report in the lesson's file (default: the line of the page's title). */
  readonly line?: number
}

const layout = layoutOf(PAGE_TERMINAL_SIZE)
const theme = createTheme({ colour: false, unicode: true, screenReader: false })

/**
 * Finds the authoring mistakes that show only when a lesson's pages are drawn and played in a terminal of 80x24:
 * - content that is cut off
 * - `[words](stage:NAME)` links with nothing to highlight
 * - a puzzle whose run plays too fast for a person to press the solution's keys in time
 */
export const findPageProblems = (lesson: Lesson, lab: Lab): readonly PageProblem[] => {
  // Test the worst case for height: the page after a prediction quotes the learner's answer, so assume the longest.
  const progress = progressWithLongestAnswers(lesson, lab)
  // Overlong text on the map tends to recur from page to page, so each card and each text is reported at most once.
  const seenCardIds = new Set<string>()
  const seenTexts = new Set<string>()
  let previousRun: StageRun | null = null
  return lesson.pages.flatMap((page, index) => {
    const state = initialLessonStateAt(lesson, lab, index, progress, previousRun)
    previousRun = state.run
    if (page.skipped) return []
    if (isFullWidthPage(page)) return fullWidthPageFitErrors(page).map(problem => ({ page, problem }))
    const rows = Math.max(...statesToMeasure(state).map(countProseRows))
    const tooTallMessage = `this page needs ${rows} rows in a terminal of 80x24, and there are ${layout.rows}; use fewer words, or move some below "### More"`
    const cards = overfullCards(state, page).flatMap(({ id, text, room }) => {
      const isRepeat = seenCardIds.has(id) || seenTexts.has(text)
      seenCardIds.add(id)
      seenTexts.add(text)
      if (isRepeat) return []
      return `the card of ${id} has room for ${room} characters, and "${text}" has more; shorten it with "cards" or "words" in the lab`
    })
    return [
      ...(rows > layout.rows ? [tooTallMessage] : []),
      ...cards,
      ...explanationFitErrors(state),
      ...paceErrors(state),
    ]
      .map(problem => ({
        page,
        problem,
      }))
      .concat(findStageProblems(state).map(error => ({ page, ...error })))
  })
}

const explanationFitErrors = (state: LessonState): readonly string[] => {
  const { task } = state
  if (task.kind !== 'puzzle' || task.puzzle.explanation === null) return []
  const rows = countProseRows({ ...state, task: { ...task, isShowingExplanation: true } })
  if (rows <= layout.rows) return []
  return [
    `"why" in puzzle.yaml needs ${rows} rows in a terminal of 80x24, and there are ${layout.rows}; use fewer words`,
  ]
}

const paceErrors = (state: LessonState): readonly string[] =>
  state.task.kind === 'puzzle' && state.task.puzzle.kind === 'break' && !isSolutionPlayableByHand(state, state.task)
    ? [
        'at the pace of the screen the solution fails for somebody who is half a second late; time its keys earlier, or widen their windows',
      ]
    : []

/** The cards on the map that are too narrow for their text. A page of questions shows no map, so it has none. */
const overfullCards = ({ run, task }: LessonState, { showList }: Page): ReturnType<typeof nodesWithOverlongCardText> =>
  task.kind === 'questions' ? [] : nodesWithOverlongCardText(run, layout, showList)

/**
 * The progress of a learner who has chosen the longest option in every prediction. The page after a prediction quotes
 * the chosen option, so this makes that page as tall as it can be.
 */
const progressWithLongestAnswers = (lesson: Lesson, { predictions }: Lab): Progress =>
  foldProgress(
    predictions.map(({ id, options }, index) => {
      const option = options.toSorted((a, b) => b.say.length - a.say.length)[0]?.id ?? ''
      const stamp = { id: `${index}`, at: new Date(0).toISOString(), v: 1 }
      return { kind: 'predicted', lesson: lesson.id, prediction: id, option, certainty: 2, ...stamp }
    }),
  )

/**
 * Makes up a state in which the page's puzzle is solved, to check that the page still fits then. Once solved, a "break
 * it" puzzle shows a best score (any number will do here), and a "make it hold" puzzle shows a scenario's measurements.
 */
const afterSolving = (state: LessonState, task: PuzzleTaskState): LessonState => {
  if (task.puzzle.kind === 'break') return { ...state, task: { ...task, fewestMoves: 2 } }
  const { settings } = task.puzzle.solution
  const testedTask = withScenarioResults(task, settings)
  const start = createPuzzleRun(testedTask, settings, false)
  const session = start.session.advanceTo(testedTask.scenarioResults[testedTask.scenarioIndex]?.run.nowUs ?? 0)
  return { ...state, task: testedTask, run: { ...start, session } }
}

/**
 * The states in which a page's prose must fit the terminal. A puzzle has two: unsolved and solved. A page of questions
 * has one for each question.
 */
const statesToMeasure = (state: LessonState): readonly LessonState[] => {
  const { task } = state
  if (task.kind === 'puzzle') return [state, afterSolving(state, task)]
  if (task.kind !== 'questions') return [state]
  return (task.quiz?.questions ?? []).map(question => ({
    ...state,
    task: { ...task, quiz: startQuiz([question]) ?? null },
  }))
}

const countProseRows = (state: LessonState): number => pageLines(state, layout, theme).length

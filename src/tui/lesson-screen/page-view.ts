import { showsSwitchLetter } from '../../course/lesson/lesson.ts'
import { isFullWidthPage } from '../../course/lesson/to-remember-page.ts'
import { currentPageOf } from '../../course/play/page-position.ts'
import { areShallowEqual, memoizeLast } from '../../kernel/memoize-last.ts'
import { isPlaying } from '../../player/playback-state.ts'
import { drawControls, shownSettingsOf } from '../lesson/draw-controls.ts'
import { fullWidthPageLines } from '../lesson/full-width-page.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { pageWordsOf, stagePlanOf, wideVerdictOf } from '../lesson/page-frame.ts'
import { pageLines } from '../lesson/page-lines.ts'
import { pageMessageOf } from '../lesson/page-message.ts'
import { pageStageOf } from '../lesson/page-run.ts'
import { layOutPageStage, padded, planStage, rowsAboveStory } from '../lesson/page-stage.ts'
import { isMidRun } from '../lesson/page-status.ts'
import { quizOfPage, unplayedPredictionOf } from '../lesson/tasks/kinds.ts'
import { searchForTip } from '../lesson/tips.ts'
import { blankLine, type Line, line } from '../line.ts'
import { countUsedRows } from '../prose/line-blocks.ts'
import { questionViewOf } from '../question/question-view.ts'
import { drawLessonQuizResult } from '../question/result.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { bodyColumnsOf, type Layout, layoutOf } from '../screen/layout.ts'
import type { PagedText, PagedView } from '../screen/pager.ts'
import { paneRowsOf } from '../screen/screen.tsx'
import { sequenceDiagramViewOfRun } from '../stage/diagrams-of-run.ts'
import { labKeyHints } from '../stage/lab-key-hints.ts'
import { storyViewOf } from '../stage/stage.ts'
import { storyPanel } from '../stage/story-panel.ts'
import { projectedAnswerLines, projectsWholeAnswer } from '../workshop/projected-answer.ts'
import { projectedGoalLines } from '../workshop/projected-goal.ts'

/** What a lesson's page puts where, before anything is scrolled. */
export interface PageView extends PagedView {
  /** Takes the place of both panes. */
  readonly timeline?: readonly Line[]
  /** The rows of the stage that a long notice must not take. */
  readonly keptStageRows?: number
  readonly hasTallStage?: boolean
  readonly hasControlsOnStage?: boolean
  readonly controlsUnderWords?: readonly Line[]
  readonly controlsAcross?: readonly KeyHint[]
  /** The verdict, repeated under a view that hides the words. */
  readonly verdictLines?: readonly Line[]
}

/** The timeline scrolls, so it can leave the rest of its rows to a verdict. */
const MIN_TIMELINE_ROWS = 8
/** Controls that would leave the words fewer rows than this stand side by side across the screen instead. */
const MIN_ROWS_ABOVE_CONTROLS = 7

const textIdOf = ({ lesson, page, task, opening }: LessonState): string =>
  [lesson.id, page, opening !== undefined, task.kind === 'puzzle' && task.phase === 'explained'].join(' ')

const controlsAcrossOf = (state: LessonState, { theme }: ScreenContext): readonly KeyHint[] => {
  const { lesson, controls, chosenRow, run } = state
  return labKeyHints(run.session.lab, currentPageOf(state).offeredKeys, shownSettingsOf(state)).map(hint => {
    const pointer = hint.key === controls.switches[chosenRow]?.key ? theme.glyph.pointer : ' '
    const hasLetter = controls.moves.includes(hint.key) || showsSwitchLetter(lesson, hint.key)
    return { ...hint, key: hasLetter ? `${pointer} ${hint.key}`.trimStart() : pointer }
  })
}

/** The controls stand on the stage if it has room, or else under the words, or else across the screen. */
const placeControls = (state: LessonState, context: ScreenContext, showsTimeline: boolean) => {
  const { size, theme } = context
  const { rows, proseColumns, isSideBySide, isLow } = layoutOf(size)
  const onStage = { controlsUnderWords: [], controlsAcross: [], hasControlsOnStage: true }
  if (theme.screenReader || state.stageMode === 'tries') return onStage
  if (!showsTimeline && stagePlanOf(state, context).controls !== 'elsewhere') return onStage
  const across = { ...onStage, controlsAcross: controlsAcrossOf(state, context), hasControlsOnStage: false }
  if (showsTimeline || !isSideBySide || !isLow || across.controlsAcross.length === 0) return across
  // The words need the time bar's row.
  const controlsUnderWords = drawControls(state, proseColumns, true, theme)
  return rows - controlsUnderWords.length >= MIN_ROWS_ABOVE_CONTROLS
    ? { ...across, controlsAcross: [], controlsUnderWords }
    : across
}

/** Where the panes take turns, a prediction has its picture under its options, if that fits. */
const pictureUnderQuestion = (state: LessonState, layout: Layout, { theme }: ScreenContext): readonly Line[] => {
  if (layout.isSideBySide || theme.screenReader || layout.rows < 1 || unplayedPredictionOf(state) === null) return []
  const { height, draw } = layOutPageStage(pageStageOf(state), layout, theme)
  return height > 0 && height <= layout.rows ? [blankLine, ...draw(0).slice(0, height)] : []
}

const viewOfRun = (state: LessonState, context: ScreenContext, notice: string | null): PageView => {
  const { size, theme, focus } = context
  const { run, lesson, task, page } = state
  const pane = layoutOf(size)
  const stage = pageStageOf(state)
  const showsStage = pane.isSideBySide || focus === 'stage'
  const showsTimeline = state.stageMode === 'timeline' && showsStage && !theme.screenReader
  const showsWords =
    !showsTimeline && (pane.isSideBySide || !showsStage || theme.screenReader || stage.showList.length === 0)
  const controls = placeControls(state, context, showsTimeline)
  const rows = paneRowsOf({ context, notice, controls: controls.controlsAcross })
  const goalLines = showsTimeline ? [] : projectedGoalLines(state, context)
  const caption = [...goalLines, ...projectedAnswerLines(state, context)]
  const layout = { ...pane, rows: (controls.hasControlsOnStage ? pane.rows : rows) - caption.length }
  const plan = planStage(stage, layout)

  const spareRows = showsTimeline ? rows - MIN_TIMELINE_ROWS : layout.rows - plan.minPictureRows
  const verdictRoom = { columns: bodyColumnsOf(size), rows: Math.max(1, spareRows) }
  const verdict =
    showsWords || goalLines.length > 0 ? { lines: [], isCut: false } : wideVerdictOf(state, verdictRoom, theme)
  const wordRows = rows - controls.controlsUnderWords.length
  const { lines, pinned } = pageWordsOf(state, context, wordRows)
  const picture = showsStage ? [] : pictureUnderQuestion(state, { ...pane, rows: rows - lines.length - 1 }, context)
  const text: PagedText = {
    id: textIdOf(state),
    lines: !showsTimeline && projectsWholeAnswer(state, context) ? [] : [...lines, ...picture],
    pinned,
    rows: wordRows,
    isHidden: !showsWords,
    hidesNews: verdict.isCut,
    ...(unplayedPredictionOf(state) && { use: 'question' }),
    ...(isPlaying(run) && isMidRun(state) && { use: 'commentary' }),
  }
  const view = { ...controls, columns: pane.proseColumns, verdictLines: verdict.lines }
  if (showsTimeline) {
    const panel = storyPanel(storyViewOf(run), sequenceDiagramViewOfRun(run))
    const timeline = panel.draw(bodyColumnsOf(size), rows - verdict.lines.length, theme)
    return { ...view, text, timeline, keptStageRows: countUsedRows(timeline) }
  }

  const hasColumnToItself =
    pane.sideColumns > 0 || (plan.controls === 'elsewhere' && controls.controlsAcross.length === 0)
  const hasTallStage =
    pane.isLow && pane.isSideBySide && notice === null && hasColumnToItself && plan.idealPictureRows > rows
  const stageRows = rows - verdict.lines.length - caption.length + Number(hasTallStage)
  const { height, draw } = layOutPageStage(stage, layout, theme, stageRows)
  // An answer goes on with the picture of its question.
  const id = `${lesson.id} ${task.kind === 'answer' ? page - 1 : page} ${state.stageMode}`
  return {
    ...view,
    text: showsStage ? { ...text, stage: { id, height, rows: stageRows } } : text,
    drawStage: top => (caption.length === 0 ? draw(top) : [...padded(draw(top), stageRows), ...caption]),
    hasTallStage,
    keptStageRows: showsStage ? Math.min(stageRows, rowsAboveStory(plan)) + caption.length : 0,
  }
}

const computeView = (state: LessonState, context: ScreenContext, notice: string | null): PageView => {
  const { size, theme, focus } = context
  const { task } = state
  const page = currentPageOf(state)
  const layout = { ...layoutOf(size), rows: paneRowsOf({ context, notice }) }
  const text = { id: textIdOf(state), rows: layout.rows }
  if (isFullWidthPage(page))
    return { text: { ...text, lines: fullWidthPageLines(page, context), use: 'article' }, columns: bodyColumnsOf(size) }
  if (!state.opening && task.kind !== 'questions') return viewOfRun(state, context, notice)
  const quiz = state.opening ? null : quizOfPage(state)
  if (quiz !== null) {
    const heading = line(`Question ${quiz.questionIndex + 1} of ${quiz.questions.length}`, 'title')
    return questionViewOf(quiz, layout, context, { heading, remark: pageMessageOf(state, theme) })
  }
  const result = task.kind === 'questions' && !state.opening ? drawLessonQuizResult(task.results, layout, theme) : []
  const isHidden = !layout.isSideBySide && focus === 'stage' && result.length > 0
  return {
    text: { ...text, lines: pageLines(state, layout, theme), isHidden },
    columns: layout.proseColumns,
    drawStage: () => result,
  }
}

const dependenciesOf = (
  state: LessonState,
  { size, theme, focus, hasTurnedSwitch }: ScreenContext,
  notice: string | null,
): readonly unknown[] => [state, size, theme, focus, hasTurnedSwitch, notice, searchForTip(state)?.result]

/**
 * `notice` is the one that stands on the page while no key has left another. The view is cached, because a key asks
 * for the one that was drawn last.
 */
export const pageViewOf = (state: LessonState, context: ScreenContext, notice: string | null): PageView =>
  cachedView(dependenciesOf(state, context, notice), () => computeView(state, context, notice))

const cachedView = memoizeLast(
  (_dependencies: readonly unknown[], compute: () => PageView) => compute(),
  ([a], [b]) => areShallowEqual(a, b),
)

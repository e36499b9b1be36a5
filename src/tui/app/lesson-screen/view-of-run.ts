import { currentPageOf } from '#/course/content/play/page-position.ts'
import { nameOfPage } from '#/course/content/play/prediction-page.ts'
import { isPlaying } from '#/engine/player/playback-state.ts'
import { controlsAcrossOf, drawControls } from '#/tui/screens/lesson/draw-controls.ts'
import { layOutPageStage } from '#/tui/screens/lesson/draw-stage.ts'
import { faultGoalOf } from '#/tui/screens/lesson/fault-keys.ts'
import type { LessonState } from '#/tui/screens/lesson/lesson-state.ts'
import { drawNumberedControls, numberedControlsAcross } from '#/tui/screens/lesson/numbered-controls.ts'
import { type PageWords, pageWordsOf, stagePlanOf, wideVerdictOf } from '#/tui/screens/lesson/page-frame.ts'
import { pageStageOf } from '#/tui/screens/lesson/page-run.ts'
import { isStageEmpty, type PageStage } from '#/tui/screens/lesson/page-stage.ts'
import { showsSolvedText } from '#/tui/screens/lesson/page-state.ts'
import { isMidRun } from '#/tui/screens/lesson/page-status.ts'
import { planStage, rowsAboveStory, wholePictureRowsOf } from '#/tui/screens/lesson/stage-plan.ts'
import { answerOfPage, kindOf, puzzleOfPage, unplayedPredictionOf } from '#/tui/screens/lesson/tasks/kinds.ts'
import { situationOnPage } from '#/tui/screens/lesson/tasks/routine-state.ts'
import { projectedAnswerOf } from '#/tui/screens/workshop/projected-answer.ts'
import { MESSAGE_ROWS, projectedGoalOf } from '#/tui/screens/workshop/projected-goal.ts'
import { sequenceDiagramViewOfRun } from '#/tui/stage/diagrams-of-run.ts'
import { storyViewOf } from '#/tui/stage/stage.ts'
import { storyPanel } from '#/tui/stage/story-panel.ts'
import { blankLine, type Line, line, plainText } from '#/tui/terminal/line.ts'
import { fitWords } from '#/tui/widgets/prose/forms.ts'
import { countUsedRows, padded } from '#/tui/widgets/prose/line-blocks.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import {
  bodyColumnsOf,
  bodySizeOf,
  isPanel,
  type Layout,
  layoutOf,
  rowsAboveKeys,
} from '#/tui/widgets/screen/layout.ts'
import { titleAboveRest } from '#/tui/widgets/screen/page-marks.ts'
import type { PagedText } from '#/tui/widgets/screen/paged-text.ts'
import { MAX_CONTROL_ROWS, paneLayoutOf } from '#/tui/widgets/screen/screen.tsx'
import { footerWith, type PageView, textIdOf } from './page-view.ts'

/** The timeline scrolls, so it can leave the rest of its rows to a verdict. */
const MIN_TIMELINE_ROWS = 8
/** Controls that would leave the words fewer rows than this stand side by side across the screen instead. */
const MIN_ROWS_ABOVE_CONTROLS = 7

/** The controls stand on the stage if it has room, or else under the words, or else across the screen. */
const placeControls = (state: LessonState, context: ScreenContext, showsTimeline: boolean) => {
  const { size, theme } = context
  const { rows, proseColumns, isSideBySide, isLow } = layoutOf(size)
  const onStage = { controlsUnderWords: [], controlsAcross: [], hasControlsOnStage: true }
  if (theme.screenReader || state.stageMode === 'tries') return onStage
  const plan = showsTimeline ? null : stagePlanOf(state, context)
  if (plan && plan.controls !== 'elsewhere') return onStage
  const controlsAcross = [...controlsAcrossOf(state, theme), ...numberedControlsAcross(state, theme)]
  const across = { ...onStage, controlsAcross, hasControlsOnStage: false }
  if (!plan || !isSideBySide || !isLow || controlsAcross.length === 0) return across
  // The time bar is left out under the words, because a low screen cannot spare its row. The footer shows the time.
  const controlsUnderWords = [drawControls, drawNumberedControls].flatMap(draw =>
    draw(state, proseColumns, true, theme),
  )
  const rowsUnder = rows - controlsUnderWords.length
  const rowsAcross = paneLayoutOf(context, { controls: controlsAcross }).rows
  // Moves stand in a row if the words gain by it and the picture loses nothing. An attack will put them there anyway.
  const areMoves = state.controls.moves.length > 0 && state.controls.switches.length === 0
  const isBetterAcross = faultGoalOf(state)
    ? rowsAcross >= plan.minPictureRows
    : areMoves && rowsAcross > rowsUnder && rowsAcross >= plan.idealPictureRows
  return rowsUnder >= MIN_ROWS_ABOVE_CONTROLS && !isBetterAcross
    ? { ...across, controlsAcross: [], controlsUnderWords }
    : across
}

/**
 * A screen that shows one pane at a time repeats the picture under a prediction or a decision, if it fits there. A
 * decision falls back on what the machine knows.
 */
const pictureUnderQuestion = (state: LessonState, layout: Layout, { theme }: ScreenContext): readonly Line[] => {
  const isDeciding = situationOnPage(state) !== null
  const asks = isDeciding || unplayedPredictionOf(state) !== null
  if (layout.isSideBySide || theme.screenReader || layout.rows < 1 || !asks) return []
  const stage = pageStageOf(state)
  const { machine } = stage
  const fitting = (machine ? [stage, { ...stage, showList: [], machine: { ...machine, strip: null } }] : [stage])
    .map(one => layOutPageStage(one, layout, theme))
    .find(({ height }) => height > 0 && height <= layout.rows)
  return fitting ? [blankLine, ...fitting.draw(0).slice(0, fitting.height)] : []
}

const textOfRun = (
  state: LessonState,
  { lines, pinned, lastWindowFrom }: PageWords,
  context: ScreenContext,
  layout: Layout,
): PagedText => {
  const { rows } = layout
  const below = { ...layout, rows: rows - lines.length - 1 }
  const title = titleAboveRest(line(nameOfPage(state.lesson, currentPageOf(state)), 'title'), layout.proseColumns)
  const goalRows = lastWindowFrom === undefined ? null : lines.length - lastWindowFrom + pinned.length
  // The row above the keys stays blank, unless it saves the words from being paged.
  const needsLastRow =
    goalRows === null ? lines.length + pinned.length === rows || lines.length === rows : title.length + goalRows >= rows
  const textRows = needsLastRow ? rows : rows - rowsAboveKeys(layout)
  return {
    id: textIdOf(state),
    lines: context.focus === 'prose' ? [...lines, ...pictureUnderQuestion(state, below, context)] : lines,
    pinned,
    rows: textRows,
    scrolledTitle:
      goalRows !== null && !layout.isLow && goalRows + 2 <= textRows ? padded(title, Math.max(2, title.length)) : title,
    ...(lastWindowFrom !== undefined && { lastWindowFrom }),
    ...(unplayedPredictionOf(state) && { use: 'question' }),
    ...((kindOf(state).isMoving?.(state) || (isPlaying(state.run) && isMidRun(state))) && { use: 'commentary' }),
  }
}

/** Hides the words, and repeats their verdict in the `spareRows` of the view that replaces them. */
const withVerdictOnly = (view: PageView, state: LessonState, context: ScreenContext, spareRows: number): PageView => {
  const room = { columns: bodyColumnsOf(context.size), rows: Math.max(1, spareRows) }
  const { lines, isCut } = wideVerdictOf(state, room, context.theme)
  return { ...view, text: { ...view.text, isHidden: true, isPinnedCut: isCut }, verdictLines: lines }
}

const withTimeline = (words: PageView, state: LessonState, context: ScreenContext, { rows }: Layout): PageView => {
  const view = withVerdictOnly(words, state, context, rows - MIN_TIMELINE_ROWS)
  const panel = storyPanel(storyViewOf(state.run), sequenceDiagramViewOfRun(state.run))
  const timeline = panel.draw(bodyColumnsOf(context.size), rows - (view.verdictLines?.length ?? 0), context.theme)
  return { ...view, timeline, keptStageRows: countUsedRows(timeline) }
}

/** The names of the cases that a win has passed, for when they are out of view under a tall picture. */
const casesInOneRow = ({ machine }: PageStage, { size, theme }: ScreenContext): string | undefined => {
  const [row, ...others] = fitWords(machine?.passedAcross, bodySizeOf(size), theme)
  return row && others.length === 0 ? plainText(row).trim() : undefined
}

/** A picture that would fill a projector leaves room for a puzzle's verdict from the start, as far as it can shrink. */
const rowsForPuzzleVerdict = (state: LessonState, stage: PageStage, pane: Layout): number => {
  const { pictureRows, minPictureRows } = planStage(stage, pane)
  const isInTheWay = puzzleOfPage(state) !== null && pictureRows > pane.rows - MESSAGE_ROWS
  return isInTheWay ? Math.max(0, Math.min(MESSAGE_ROWS, pane.rows - minPictureRows)) : 0
}

/** From the top, the stage's pane holds the stage, a projector's caption, and the verdict if the words are hidden. */
const withStage = (
  words: PageView,
  state: LessonState,
  context: ScreenContext,
  pane: Layout,
  hasNotice: boolean,
): PageView => {
  const { size, theme, focus } = context
  const { lesson, page } = state
  const stage = pageStageOf(state)
  const hasCaption = size.isProjected && !theme.screenReader && focus === 'stage'
  const goal = hasCaption ? projectedGoalOf(state, context) : null
  const answer = hasCaption ? projectedAnswerOf(state, context) : null
  const caption = answer?.lines ?? goal?.lines ?? []
  // A stage with controls is planned for the full height, because `placeControls` found room for them in that plan.
  const full = (words.hasControlsOnStage ? layoutOf(size) : pane).rows
  // A long message takes rows from the story, and an operated page keeps those of its choices, so the picture stays.
  const aboveGoal = stage.machine?.isChoosing ? layoutOf(size).rows - MAX_CONTROL_ROWS : full
  const keptRows = hasCaption && goal === null ? rowsForPuzzleVerdict(state, stage, { ...pane, rows: full }) : 0
  const planned = { ...pane, rows: goal ? aboveGoal - goal.usualRows : full - caption.length - keptRows }
  const plan = planStage(stage, planned)

  const showsStage = pane.isSideBySide || focus === 'stage'
  const isHidden = showsStage && !pane.isSideBySide && !theme.screenReader && !isStageEmpty(stage)
  // A question stands in the rows that are kept free for its answer, and an answer's remarks yield to the picture.
  const isAsking = answer !== null && unplayedPredictionOf(state) !== null
  const captionInView = isAsking ? [] : caption
  const rowsUnderPicture = full - captionInView.length - plan.pictureRows
  const isAnswered = answer !== null && answerOfPage(state) !== null
  const spareRows = Math.max(rowsUnderPicture, isAnswered ? 0 : planned.rows - plan.minPictureRows)
  const repeatsVerdict = isHidden && goal === null && (spareRows > 0 || !isAnswered)
  const view = repeatsVerdict ? withVerdictOnly(words, state, context, spareRows) : words
  const text = { ...view.text, isHidden, ...(answer?.isWhole && { lines: [] }) }

  const hasColumnToItself = pane.sideColumns > 0 || (plan.controls === 'elsewhere' && !view.controlsAcross?.length)
  // A question may name its settings in that row, so a prediction takes it only for a picture that would be cut.
  const isPrediction = state.task.kind === 'predict' || answerOfPage(state) !== null
  const wantedRows = isPrediction ? wholePictureRowsOf(stage, planned) : plan.idealPictureRows
  // An attack has no such row, so its page must not begin with one.
  const hasTallStage = isPanel(pane) && !hasNotice && !faultGoalOf(state) && hasColumnToItself && wantedRows > pane.rows
  const left = pane.rows - captionInView.length - (view.verdictLines?.length ?? 0) + (hasTallStage ? 1 : 0)
  const rows = isAsking || keptRows > 0 ? Math.min(left, planned.rows) : left
  const { height, draw } = layOutPageStage(stage, planned, theme, rows)
  // An answer's stage has the id of its question's, so that the picture stays scrolled to the same place.
  const id = `${lesson.id} ${answerOfPage(state) ? page - 1 : page} ${state.stageMode}`
  return {
    ...view,
    text: showsStage ? { ...text, stage: { id, height, rows } } : text,
    drawStage: top => (captionInView.length === 0 ? draw(top) : [...padded(draw(top), rows), ...captionInView]),
    remark: height > rows ? casesInOneRow(stage, context) : undefined,
    hasTallStage,
    keptStageRows: showsStage ? Math.min(rows, rowsAboveStory(plan)) + captionInView.length : 0,
  }
}

/** The controls are placed first, because they decide how many rows the words and the stage have left. */
export const viewOfRun = (state: LessonState, context: ScreenContext, notice: string | null): PageView => {
  const { size, theme, focus } = context
  const showsTimeline =
    state.stageMode === 'timeline' && (layoutOf(size).isSideBySide || focus === 'stage') && !theme.screenReader
  const controls = placeControls(state, context, showsTimeline)
  const pane = paneLayoutOf(context, { ...footerWith(notice, state, context), controls: controls.controlsAcross })
  const columnRows = pane.rows - controls.controlsUnderWords.length
  const own = pageWordsOf(state, context, columnRows)
  const text = textOfRun(state, own, context, { ...pane, rows: columnRows })
  const words = {
    ...controls,
    text,
    columns: pane.proseColumns,
    columnRows,
    ...(own.lacksTitle && { lacksTitle: true as const }),
  }
  const view = showsTimeline
    ? withTimeline(words, state, context, pane)
    : withStage(words, state, context, pane, notice !== null || own.remark !== undefined)
  if (!view.text.isHidden) return { ...view, remark: own.remark ?? view.remark }
  // The verdict is repeated in the place of the words, and may be all that they say.
  const saysOnlyVerdict = kindOf(state).isExplained?.(state) && !showsSolvedText(state) && !puzzleOfPage(state)
  return saysOnlyVerdict ? { ...view, text: { ...view.text, lines: [] } } : view
}

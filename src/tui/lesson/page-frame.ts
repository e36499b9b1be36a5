import { type Line, line, truncateLine } from '../line.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { questionProseWidth } from '../question/question-lines.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { type Layout, layoutOf } from '../screen/layout.ts'
import type { Size } from '../size.ts'
import type { Theme } from '../theme.ts'
import { wrapToWidth, wrapWidthOf } from '../wrap-text.ts'
import type { LessonState } from './lesson-state.ts'
import { toolsHintOf } from './lesson-tools.ts'
import { pageLines } from './page-lines.ts'
import { pageMessageOf, promptOf, reasonBehindTipOf, waitingLine } from './page-message.ts'
import { moreHintOf, unfoldedMoreLines } from './page-more.ts'
import { pageStageOf } from './page-run.ts'
import { padded, planStage, rowsAboveStory, type StagePlan } from './page-stage.ts'
import { glossaryLines, lookUpHintOf } from './page-terms.ts'
import { whatIfHintOf } from './page-what-if.ts'
import { answerLines, answerLinesWithReply } from './tasks/answer.ts'
import { quizOfPage } from './tasks/kinds.ts'
import { isBlank, VERDICT_ROWS, verdictPlaceOf, WIDE_VERDICT_ROWS } from './verdict-place.ts'

/** The stage leaves a verdict's rows free from the start. */
export const stageLayoutOf = (state: LessonState, { size, theme }: ScreenContext): Layout => {
  const pane = layoutOf(size)
  const isBelow = verdictPlaceOf(state, size, theme).where === 'below the panes'
  const layout = { ...pane, rows: pane.rows - (isBelow ? WIDE_VERDICT_ROWS : 0) }
  const hasControlsInFooter = !layout.isSideBySide || planStage(pageStageOf(state), layout).controls === 'footer'
  return hasControlsInFooter ? { ...layout, rows: layout.rows - 1 } : layout
}

export const stagePlanOf = (state: LessonState, context: ScreenContext): StagePlan =>
  planStage(pageStageOf(state), stageLayoutOf(state, context))

export interface PageWords {
  readonly columns: number
  readonly lines: readonly Line[]
  /** The rows below both panes. They are blank while a page that has its verdicts there has nothing to say. */
  readonly verdictLines: readonly Line[]
  /** The keys for further reading. */
  readonly hints: readonly KeyHint[]
}

/** What the page has to say about its run, even while the words are hidden. */
const verdictLineOf = (state: LessonState, theme: Theme): Line | null => {
  const { task } = state
  if (task.kind === 'puzzle' && task.phase === 'explained') return null
  const isAtWork = task.kind === 'goal' || (task.kind === 'puzzle' && task.phase === 'open')
  return pageMessageOf(state, theme) ?? (isAtWork ? waitingLine(state) : null)
}

const inOneParagraph = (text: Line): Line => text.map(span => ({ ...span, text: span.text.replaceAll('\n', ' · ') }))

/** The verdict across the screen, for a view that hides the words. If it has to be cut, it ends in an ellipsis. */
export const wideVerdictOf = (state: LessonState, { columns, rows }: Size, theme: Theme): readonly Line[] => {
  const verdict = verdictLineOf(state, theme)
  const lines = verdict === null ? [] : wrapToWidth(inOneParagraph(verdict), columns)
  if (lines.length <= rows) return lines
  const rest = lines.slice(rows - 1).flatMap(row => [...row, ...line(' ')])
  return [...lines.slice(0, rows - 1), truncateLine(rest, columns, theme)]
}

const withClosedGaps = (lines: readonly Line[], count: number): readonly Line[] => {
  const closed = lines.flatMap((row, index) => (isBlank(row) ? index : [])).slice(0, Math.max(0, count))
  return lines.filter((_, index) => !closed.includes(index))
}

/** Blank rows go first, and then the top of the text, so that the task and its verdict are the last to go. */
const fitToRows = (words: readonly Line[], below: readonly Line[], rows: number, theme: Theme): readonly Line[] => {
  const spaced = joinWithBlankRows([words, below])
  if (spaced.length <= rows) return spaced
  const tight = [...withClosedGaps(words, words.length + below.length - rows), ...below]
  if (tight.length <= rows || below.length === 0) return tight
  return tight.length === rows + 1 ? tight.slice(1) : [line(theme.glyph.ellipsis, 'dim'), ...tight.slice(1 - rows)]
}

/** On a tall screen, definitions and the unfolded "More" stand at the bottom, where a verdict does not move them. */
const footOfPane = (state: LessonState, { theme, glossary }: ScreenContext, room: Size): readonly Line[] => {
  const terms = glossaryLines(state, glossary, room, theme)
  const rows = terms.length === 0 ? room.rows : room.rows - terms.length - 1
  return joinWithBlankRows([terms, unfoldedMoreLines(state, { ...room, rows }) ?? []])
}

/** An older lesson's answer may be too long to stand below its options. */
const hiddenAnswerOf = (state: LessonState, pane: Size, theme: Theme): Line | null => {
  const { task } = state
  return task.kind === 'answer' && !answerLines({ ...state, task }, pane, theme).showsRightOption
    ? line(`The right answer: ${task.prediction.options[task.correctIndex!]?.say.replace(/\.?$/, '.')}`)
    : null
}

const MAX_ANSWER_ROWS_BELOW = 3

/** Null unless the page shows the answer to a wrong prediction, and has room for the reply in its pane. */
const answerWithReplyOf = (state: LessonState, context: ScreenContext, pane: Size) => {
  const { size, theme } = context
  const { task } = state
  const reply = task.kind === 'answer' ? verdictLineOf(state, theme) : null
  if (task.kind !== 'answer' || reply === null) return null
  const canSplit = layoutOf(size).isSideBySide && !theme.screenReader && !state.opening
  const spareRows = canSplit ? pane.rows - rowsAboveStory(stagePlanOf(state, context)) : 0
  const below = { columns: size.columns - 2, rows: Math.max(0, Math.min(MAX_ANSWER_ROWS_BELOW, spareRows)) }
  return answerLinesWithReply({ ...state, task }, reply, pane, below, theme)
}

/** `rows` are those of the panes and the verdict together. */
export const pageWordsOf = (state: LessonState, context: ScreenContext, rows: number): PageWords => {
  const { size, theme } = context
  const { task } = state
  const layout = layoutOf(size)
  const quiz = quizOfPage(state)
  const columns = quiz ? questionProseWidth(quiz, { ...layout, rows }) : layout.proseColumns
  const width = wrapWidthOf(columns, theme)
  const wrapped = (text: Line | null): readonly Line[] => (text === null ? [] : wrapToWidth(text, width))
  const isExplained = task.kind === 'puzzle' && task.phase === 'explained'
  const { where, closedGaps } = verdictPlaceOf(state, size, theme)
  const verdict = verdictLineOf(state, theme)
  const prompt = verdict === null ? promptOf(state, context.hasTurnedSwitch) : null
  const pane = { columns: width, rows }
  const answer = answerWithReplyOf(state, context, pane)
  const hasReply = task.kind === 'answer' && verdict !== null
  const isBelow = hasReply ? answer === null : where === 'below the panes' && !isExplained

  const wide = [hiddenAnswerOf(state, pane, theme), isBelow ? (verdict ?? prompt) : null]
  const wideLines = wide.flatMap(text => (text === null ? [] : wrapToWidth(inOneParagraph(text), size.columns - 2)))
  const verdictLines =
    answer?.linesBelow ?? padded(wideLines, Math.max(wideLines.length, isBelow && !hasReply ? WIDE_VERDICT_ROWS : 0))
  const paneRows = rows - verdictLines.length

  const gaps = isExplained ? 0 : closedGaps
  const wordsLayout = { ...layout, rows: paneRows + gaps, proseColumns: columns }
  const words = answer?.lines ?? withClosedGaps(pageLines(state, wordsLayout, theme), gaps)
  const fits = (below: readonly Line[]): boolean => theme.screenReader || words.length + below.length <= paneRows
  const withReason = [...wrapped(reasonBehindTipOf(state, theme)), ...wrapped(verdict)]
  const below =
    isBelow || answer !== null ? [] : ([verdict === null ? wrapped(prompt) : withReason].find(fits) ?? wrapped(verdict))
  const lines = quiz ? words : fitToRows(words, below, theme.screenReader ? Number.POSITIVE_INFINITY : paneRows, theme)

  const keptRows = task.kind === 'read' || task.kind === 'answer' ? 0 : VERDICT_ROWS + 1
  const room = paneRows - Math.max(lines.length, words.length + keptRows) - 1
  const foot = layout.isTall && !theme.screenReader ? footOfPane(state, context, { columns, rows: room }) : []
  return {
    columns,
    lines: foot.length === 0 ? lines : [...padded(lines, paneRows - foot.length), ...foot],
    verdictLines,
    hints: [whatIfHintOf(state, context), moreHintOf(state), lookUpHintOf(state, lines), toolsHintOf(state)].filter(
      hint => hint !== null,
    ),
  }
}

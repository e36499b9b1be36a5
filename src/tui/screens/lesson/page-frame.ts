import { currentPageOf } from '#/course/content/play/page-position.ts'
import { goalsOfTask } from '#/course/content/play/task.ts'
import { blankLine, type Line, line, lineWidth, truncateRows } from '#/tui/terminal/line.ts'
import type { Size } from '#/tui/terminal/size.ts'
import type { Theme } from '#/tui/terminal/theme.ts'
import { stringWidth } from '#/tui/terminal/width.ts'
import { wrapAfterPrefix, wrapToWidth } from '#/tui/terminal/wrap-text.ts'
import { fitWords, oneOf, stacked, wrapped } from '#/tui/widgets/prose/forms.ts'
import { padded } from '#/tui/widgets/prose/line-blocks.ts'
import { clearQuestionEndings } from '#/tui/widgets/prose/question-endings.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import type { KeyHint } from '#/tui/widgets/screen/keys.tsx'
import { bodyColumnsOf, isPanel, type Layout, layoutOf, rowsAboveKeys } from '#/tui/widgets/screen/layout.ts'
import type { PagedText, PagedView } from '#/tui/widgets/screen/paged-text.ts'
import type { LessonState } from './lesson-state.ts'
import { fitPage, setupWords } from './page-lines.ts'
import {
  messageWords,
  openingReasonsOf,
  pageMessageOf,
  promptOf,
  reasonBehindTipOf,
  waitingLine,
} from './page-message.ts'
import { moreHintOf } from './page-more.ts'
import { pageStageOf } from './page-run.ts'
import { shownVerdictOf } from './page-state.ts'
import { lookUpHintOf } from './page-terms.ts'
import { whatIfHintOf } from './page-what-if.ts'
import { planStage, type StagePlan } from './stage-plan.ts'
import { askingParagraphOf } from './tasks/answer.ts'
import { answerOfPage, kindOf, unplayedPredictionOf } from './tasks/kinds.ts'
import { feedbackOnAnswer, optionWords } from './tasks/prediction-options.ts'
import { situationOnPage } from './tasks/routine-state.ts'
import { tipsShownOf } from './tips.ts'

export const stagePlanOf = (state: LessonState, { size }: ScreenContext): StagePlan =>
  planStage(pageStageOf(state), layoutOf(size))

/** What the page has to say about its run, even while the words are hidden. */
const remarksOnRun = (state: LessonState, theme: Theme): readonly Line[] => {
  const message = pageMessageOf(state, theme)
  const waiting = message.length === 0 && kindOf(state).isAtWork?.(state) ? waitingLine(state) : null
  return waiting ? [waiting] : message
}

/** The verdict or the open question across the screen, for a view that hides the words. */
export const wideVerdictOf = (
  state: LessonState,
  { columns, rows }: Size,
  theme: Theme,
): { readonly lines: readonly Line[]; readonly isCut: boolean } => {
  const asked = unplayedPredictionOf(state)
  if (asked) {
    const question = wrapped(clearQuestionEndings(askingParagraphOf(currentPageOf(state))).at(-1)!)
    return {
      lines: fitWords(oneOf(stacked(question, optionWords(asked)), question), { columns, rows }, theme),
      isCut: false,
    }
  }
  const verdict = remarksOnRun(state, theme).flatMap((text, index) => [...line(index ? ' · ' : ''), ...text])
  const lines = verdict.length === 0 ? [] : wrapToWidth(verdict, columns)
  return { lines: truncateRows(lines, { columns, rows }, theme), isCut: lines.length > rows }
}

/** Without a blank row above it, a message would look like the end of the text that the learner has already read. */
const setApart = (row: Line): Line =>
  row.map(span => ((span.style ?? 'plain') === 'plain' ? { ...span, style: 'accent' } : span))

export interface PageWords extends Required<Pick<PagedText, 'lines' | 'pinned'>>, Pick<PagedText, 'lastWindowFrom'> {
  /** For the row above the keys, because the pane has no room for it. */
  readonly remark?: string
  /** Set if the page's title has left its row to the goal. The header then has it. */
  readonly lacksTitle?: true
}

/** The reason stands under the goal. If the page's text has no room above them, it gives way as a whole. */
const withReason = (
  state: LessonState,
  lines: readonly Line[],
  reason: readonly Line[],
  layout: Layout,
  theme: Theme,
): PageWords => {
  const room = { columns: layout.proseColumns, rows: layout.rows }
  const textRows = lines.flatMap((row, index) => (lineWidth(row) > 0 ? index : []))
  const goalRow =
    textRows[fitWords(setupWords(state, layout), room, theme).filter(row => lineWidth(row) > 0).length] ?? 0
  const note = fitWords(kindOf(state).noteOnFailure?.(state, theme), room, theme)
  const left = layout.rows - rowsAboveKeys(layout) - (layout.isLow ? 1 : 2) - (lines.length - goalRow) - reason.length
  if (left < 1 && layout.isLow) return { lines, pinned: reason.map(setApart), lastWindowFrom: goalRow }
  const hasNote = note.length > 0 && (theme.screenReader || left >= note.length + 2)
  return { lines, pinned: [blankLine, ...reason, ...(hasNote ? [blankLine, ...note] : [])], lastWindowFrom: goalRow }
}

/** The page's text and task, and under them what it says about its run. A prompt comes only if there is room for it. */
export const pageWordsOf = (
  state: LessonState,
  { size, theme, hasTurnedSwitch }: ScreenContext,
  rows: number,
): PageWords => {
  const layout = { ...layoutOf(size), rows }
  const { lines } = fitPage(state, layout, theme)
  const wrap = (message: readonly (Line | null)[]): readonly Line[] =>
    fitWords(messageWords(message), { columns: layout.proseColumns, rows }, theme)
  const answer = answerOfPage(state)
  const remark = tipsShownOf(state) === 0 ? shownVerdictOf(state)?.short : undefined
  const isAmongWords = answer ? feedbackOnAnswer(answer) !== null : kindOf(state).isExplained?.(state) && !remark
  const verdict = isAmongWords ? [] : wrap(remarksOnRun(state, theme))
  const room = theme.screenReader ? Number.POSITIVE_INFINITY : rows - lines.length
  if (room === -1 && verdict.length === 0 && isPanel(layout) && situationOnPage(state) !== null)
    return { lines: lines.slice(1), pinned: [], lacksTitle: true }
  const forms = verdict.length === 0 ? openingReasonsOf(state).map(form => wrap([form])) : []
  const unasked = forms.find(({ length }) => length < room + Number(layout.isLow)) ?? forms.at(-1)
  if (unasked && unasked.length <= room)
    return { lines, pinned: unasked.length < room ? [blankLine, ...unasked] : unasked.map(setApart) }
  const fullest =
    verdict.length === 0
      ? wrap([promptOf(state, hasTurnedSwitch)])
      : [...wrap([reasonBehindTipOf(state, theme)]), ...verdict]
  if (remark && verdict.length >= room && stringWidth(remark) <= bodyColumnsOf(size))
    return { lines, pinned: [], remark }
  const message =
    fullest.length < room + Number(layout.isLow) || (verdict.length > 0 && !layout.isLow) ? fullest : verdict
  if (state.verdict?.kind === 'lost' && verdict.length > 0) return withReason(state, lines, message, layout, theme)
  const hasGap = message.length > 0 && (message.length < room || (message.length > room && !layout.isLow))
  return { lines, pinned: hasGap ? [blankLine, ...message] : message.map(setApart) }
}

/** Rows reserved for a verdict, so that the keys for further reading do not move when one appears. */
const VERDICT_ROWS = 5

/**
 * Puts the keys for further reading under the words that are in view. If the column is full, the keys are returned as
 * `hints`, for the row under it.
 */
export const withFurtherReading = (
  state: LessonState,
  { theme }: ScreenContext,
  { text, columns }: Required<Pick<PagedView, 'text' | 'columns'>>,
  words: readonly Line[],
): { readonly lines: readonly Line[]; readonly hints: readonly KeyHint[] } => {
  if (state.opening) return { lines: words, hints: [] }
  const lookUp = text.isHidden ? null : lookUpHintOf(state, words)
  const hints = [whatIfHintOf(state), moreHintOf(state), lookUp].filter(hint => hint !== null)
  const links = hints.flatMap(({ key, label }) => wrapAfterPrefix(line(`${key} `, 'key'), line(label, 'dim'), columns))
  const lastTop = text.rows - links.length
  if (theme.screenReader || text.isHidden || words.length >= lastTop) return { lines: words, hints }
  const awaitsVerdict = goalsOfTask(state.task).length > 0
  const top = Math.min(lastTop, 1 + Math.max(words.length, awaitsVerdict ? text.lines.length + VERDICT_ROWS : 0))
  return { lines: [...padded(words, top), ...links], hints: [] }
}

import type { Page } from '../../../course/lesson/page.ts'
import { currentPageOf } from '../../../course/play/page-position.ts'
import { nameOfPage, predictionPagesOf } from '../../../course/play/prediction-page.ts'
import type { TaskOf } from '../../../course/play/task.ts'
import { type Line, line } from '../../line.ts'
import { joinWithBlankRows, type LineBlock } from '../../prose/line-blocks.ts'
import { inlinesToSpans, proseLines } from '../../prose/prose-lines.ts'
import { clearQuestionEndings, questionEndings } from '../../prose/question-endings.ts'
import { layoutOf, PAGE_TERMINAL_SIZE } from '../../screen/layout.ts'
import type { Size } from '../../size.ts'
import { createTheme, type Theme } from '../../theme.ts'
import { wrapToWidth, wrapWidthOf } from '../../wrap-text.ts'
import type { PageState } from '../page-state.ts'
import {
  correctOptionEvents,
  feedbackOnAnswer,
  type Marks,
  optionLines,
  savedPredictionOptionIndex,
} from './prediction-options.ts'
import { type TaskKind, turnPageOnEnter } from './task-kind.ts'

export type AnswerTask = TaskOf<'answer'> & Marks

/** A page without a paragraph leaves the asking to its title. */
const askingParagraphOf = ({ title, blocks, askingParagraph }: Page): Line => {
  const paragraphs = blocks.flatMap(block => (block.kind === 'paragraph' ? [inlinesToSpans(block.text)] : []))
  return paragraphs[(askingParagraph ?? paragraphs.length) - 1] ?? line(title)
}

/**
 * The fullest form that fits. The setting and the unchosen options give way first, then the title, and then the right
 * option. The question goes only if the answer's own words leave no room for it.
 */
export const answerLines = (
  state: PageState<AnswerTask>,
  { columns, rows }: Size,
  theme: Theme,
): { readonly lines: readonly Line[]; readonly showsRightOption: boolean } => {
  const page = currentPageOf(state)
  const { question = page } = predictionPagesOf(state.lesson, page) ?? {}
  const { task } = state
  const { chosenIndex, correctIndex } = task
  const wrap = (text: Line): LineBlock => wrapToWidth(text, columns)
  const title = wrap(line(nameOfPage(state.lesson, page), 'title'))
  const answer = proseLines(page.blocks, columns, theme.screenReader)
  const all = optionLines(task, columns, theme)
  const marked = optionLines(task, columns, theme, [chosenIndex, correctIndex])
  const chosen = optionLines(task, columns, theme, [chosenIndex])
  const paragraph = askingParagraphOf(question)
  const endings = questionEndings(paragraph)
  const firstThatFits = (forms: readonly (readonly LineBlock[])[]): LineBlock | undefined =>
    forms.map(form => joinWithBlankRows([...form, answer])).find(({ length }) => theme.screenReader || length <= rows)
  const withRightOption = firstThatFits([
    [title, proseLines(question.blocks, columns, theme.screenReader), all],
    [title, wrap(paragraph), all],
    [title, [...wrap(paragraph), ...all]],
    ...clearQuestionEndings(paragraph).map(text => [title, [...wrap(text), ...marked]]),
    ...endings.map(text => [[...wrap(text), ...marked]]),
  ])
  if (withRightOption !== undefined) return { lines: withRightOption, showsRightOption: true }
  const lines = firstThatFits(endings.map(text => [[...wrap(text), ...chosen]])) ?? joinWithBlankRows([chosen, answer])
  return { lines, showsRightOption: chosenIndex === correctIndex }
}

/**
 * The page after a wrong prediction: the question, both options, the reply to the learner's, and then the answer's own
 * words. Rather than the start of the question, the last of those words leave the pane, for the rows `below` both
 * panes. Null if the pane has no room even for the question's last sentence.
 */
export const answerLinesWithReply = (
  state: PageState<AnswerTask>,
  reply: Line,
  pane: Size,
  below: Size,
  theme: Theme,
): { readonly lines: LineBlock; readonly linesBelow: LineBlock } | null => {
  const page = currentPageOf(state)
  const { question = page } = predictionPagesOf(state.lesson, page) ?? {}
  const { task } = state
  const { columns } = pane
  const wrap = (text: Line): LineBlock => wrapToWidth(text, columns)
  const title = wrap(line(nameOfPage(state.lesson, page), 'title'))
  const all = optionLines(task, columns, theme)
  const marked = optionLines(task, columns, theme, [task.chosenIndex, task.correctIndex])
  const [paragraph = [], ...endings] = questionEndings(askingParagraphOf(question))
  const whole = proseLines(question.blocks, columns, theme.screenReader)
  const replyLines = wrap(reply)
  const formsAsking = (text: Line): readonly (readonly LineBlock[])[] => [
    [title, [...wrap(text), ...marked], replyLines],
    [[...title, ...wrap(text), ...marked], replyLines],
    [[...title, ...wrap(text), ...marked, ...replyLines]],
    [[...wrap(text), ...marked, ...replyLines]],
  ]
  const groups = [
    [[title, whole, all, replyLines], [title, wrap(paragraph), all, replyLines], ...formsAsking(paragraph)],
    ...endings.map(formsAsking),
  ]
  const { blocks } = page
  const splits = [blocks.length, blocks.length - 1]
    .filter(count => count >= 0 && blocks.slice(count).every(({ kind }) => kind === 'paragraph'))
    .map(count => ({
      answer: proseLines(blocks.slice(0, count), columns, theme.screenReader),
      linesBelow: proseLines(blocks.slice(count), below.columns),
    }))
    .filter(({ linesBelow }) => linesBelow.length <= below.rows)
  const layouts = groups.flatMap(forms =>
    splits.flatMap(({ answer, linesBelow }) =>
      forms.map(form => ({ lines: joinWithBlankRows([...form, answer]), linesBelow })),
    ),
  )
  return (
    layouts.find(({ lines, linesBelow }) => theme.screenReader || lines.length + linesBelow.length <= pane.rows) ?? null
  )
}

/** Whether a terminal of 80x24 has room for an answer's words below the chosen and the right option. */
export const fitsBesideItsOptions = (state: PageState<AnswerTask>): boolean => {
  const { proseColumns: columns, rows } = layoutOf(PAGE_TERMINAL_SIZE)
  const theme = createTheme({ colour: false, unicode: true })
  return answerLines(state, { columns, rows }, theme).showsRightOption
}

/** The page that reveals a prediction's answer. */
export const answerKind: TaskKind<AnswerTask> = {
  start: (task, lessonId, progress) => ({
    ...task,
    chosenIndex: savedPredictionOptionIndex(task.prediction, lessonId, progress),
  }),
  isFinished: () => true,
  enter: turnPageOnEnter,
  onOpened: (state, progress) => ({ state, events: correctOptionEvents(state, progress) }),
  wholePane: (state, { proseColumns, rows }, theme) =>
    answerLines(state, { columns: wrapWidthOf(proseColumns, theme), rows }, theme).lines,
  feedback: ({ task }) => feedbackOnAnswer(task),
}

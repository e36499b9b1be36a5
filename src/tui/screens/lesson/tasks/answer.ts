import type { Page } from '../../../../course/lesson/page.ts'
import { currentPageOf } from '../../../../course/play/page-position.ts'
import { nameOfPage, predictionPagesOf } from '../../../../course/play/prediction-page.ts'
import type { TaskOf } from '../../../../course/play/task.ts'
import { blankLine, type Line, line } from '../../../terminal/line.ts'
import type { Theme } from '../../../terminal/theme.ts'
import { wrapToWidth, wrapWidthOf } from '../../../terminal/wrap-text.ts'
import { firstFormThatFits, joinWithBlankRows, type LineBlock } from '../../../widgets/prose/line-blocks.ts'
import { inlinesToSpans, proseLines, textLine } from '../../../widgets/prose/prose-lines.ts'
import { clearQuestionEndings } from '../../../widgets/prose/question-endings.ts'
import { type Layout, rowsAboveKeys } from '../../../widgets/screen/layout.ts'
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
export const askingParagraphOf = ({ title, blocks, askingParagraph }: Page): Line => {
  const paragraphs = blocks.flatMap(block => (block.kind === 'paragraph' ? [inlinesToSpans(block.text)] : []))
  return paragraphs[(askingParagraph ?? paragraphs.length) - 1] ?? line(title)
}

/**
 * The question, its options, the reply to a wrong one, and the answer's own words, in the fullest form that fits. The
 * setting and the unchosen options give way first, and then the blank rows. If no form fits, the page is paged.
 */
const answerLines = (state: PageState<AnswerTask>, layout: Layout, theme: Theme): LineBlock => {
  const { proseColumns, rows, isLow } = layout
  const page = currentPageOf(state)
  const { question = page } = predictionPagesOf(state.lesson, page) ?? {}
  const { task } = state
  const columns = wrapWidthOf(proseColumns, theme)
  const wrap = (text: Line): LineBlock => wrapToWidth(text, columns)
  const tightTitle = wrap(line(nameOfPage(state.lesson, page), 'title'))
  const title = isLow ? tightTitle : [...tightTitle, blankLine]
  const feedback = feedbackOnAnswer(task)
  const reply = feedback === null ? [] : wrap(textLine(feedback))
  const answer = proseLines(page.blocks, columns, theme.screenReader)
  const all = optionLines(task, columns, theme)
  const hasMarks = task.chosenIndex !== null || task.correctIndex !== null
  const marked = hasMarks ? optionLines(task, columns, theme, [task.chosenIndex, task.correctIndex]) : all
  const endings = clearQuestionEndings(askingParagraphOf(question)).map(wrap)
  const [paragraph = []] = endings
  const formOf = (...blocks: LineBlock[]): LineBlock => joinWithBlankRows([...blocks, reply, answer])
  const whole = formOf([...title, ...proseLines(question.blocks, columns, theme.screenReader)], all)
  if (theme.screenReader) return whole
  const forms = [
    whole,
    formOf([...title, ...paragraph], all),
    formOf([...title, ...paragraph, ...all]),
    ...endings.flatMap(text => [title, tightTitle].map(heading => formOf([...heading, ...text, ...marked]))),
  ]
  const cramped = endings.map(text => joinWithBlankRows([[...tightTitle, ...text, ...marked, ...reply], answer]))
  return (
    firstFormThatFits(forms, rows, rowsAboveKeys(layout)) ??
    firstFormThatFits(cramped, rows, 0) ??
    formOf([...title, ...paragraph, ...marked])
  )
}

/** What an author has to fit into the pane: the answer's own words, below the option that was chosen. */
export const countAnswerRows = (state: PageState<AnswerTask>, columns: number, theme: Theme): number =>
  joinWithBlankRows([
    optionLines(state.task, columns, theme, [state.task.chosenIndex]),
    proseLines(currentPageOf(state).blocks, columns),
  ]).length

/** The page that reveals a prediction's answer. */
export const answerKind: TaskKind<AnswerTask> = {
  start: (task, lessonId, progress) => ({
    ...task,
    chosenIndex: savedPredictionOptionIndex(task.prediction, lessonId, progress),
  }),
  isFinished: () => true,
  enter: turnPageOnEnter,
  onOpened: (state, progress) => ({ state, events: correctOptionEvents(state, progress) }),
  wholePane: answerLines,
  feedback: ({ task }) => feedbackOnAnswer(task),
}

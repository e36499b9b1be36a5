import { type OptionFeedback, SURE } from '../../course/quiz/grade.ts'
import { type Line, line, lineWidth, type Span } from '../line.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Size } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { wrapHanging } from '../wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from './line-blocks.ts'
import { currentQuizItem, type QuizState } from './quiz-state.ts'

/**
 * The mark before an option of an answered question: a tick if it is right, a cross if it is wrong and was chosen, and
 * otherwise a blank. In a multiple-answer question, a right option that was not chosen gets a circle instead of a tick.
 */
export const optionMarkOf = ({ right, chosen }: OptionFeedback, { question }: QuizState, { glyph }: Theme): Span =>
  right && !chosen && question.form === 'multiple'
    ? { text: `${glyph.open} `, style: 'unknown' }
    : right
      ? { text: `${glyph.ok} `, style: 'ok' }
      : { text: chosen ? `${glyph.bad} ` : '  ', style: 'bad' }

interface GradedOption extends OptionFeedback {
  /** Its number in the list, and its tick or cross. */
  readonly prefix: Line
  /** Whether its explanation is shown. */
  readonly isExplained: boolean
}

/**
 * The graded options in display order. The steps of an ordering question come in their right order, and there `chosen`
 * means that the learner put the step in its place. Only the first misplaced step is explained, or the last step if
 * none is misplaced.
 */
const gradedOptionsOf = (quiz: QuizState, theme: Theme): readonly GradedOption[] => {
  const { form, displayOrder, picked } = quiz.question
  const options = quiz.feedback?.grade.options ?? []
  const displayed =
    form === 'order' || form === 'number' ? options : displayOrder.flatMap(index => options[index] ?? [])
  const stepToExplain = options.find(({ chosen }) => !chosen) ?? options.at(-1)
  return displayed.map((option, position) => {
    const yours = ` (yours: ${picked.indexOf(position) + 1})`
    const isMisplaced = form === 'order' && !option.chosen
    const graded = isMisplaced ? { ...option, say: option.say + yours, right: false, chosen: true } : option
    return {
      ...graded,
      prefix: [...(form === 'number' ? [] : line(`${position + 1} `, 'old')), optionMarkOf(graded, quiz, theme)],
      isExplained: form === 'order' ? option === stepToExplain : option.chosen || option.right,
    }
  })
}

/**
 * An option's explanation. That of a wrong or missed option gets a lead-in, because a cross alone would seem to say
 * that the explanation is false.
 */
const reasonOf = ({ right, chosen, why }: GradedOption, { question }: QuizState): Line => {
  const lead = !right ? 'Not quite. ' : question.form === 'multiple' && !chosen ? 'You left this out. ' : ''
  return [{ text: lead, style: 'strong' }, { text: sanitizeLine(why) }]
}

/**
 * Tells a learner who was sure but wrong that the question comes back early in the review. Generated questions,
 * recognised here by their `figure`, never come back.
 */
const drawReviewNote = (quiz: QuizState, columns: number): LineBlock =>
  quiz.feedback?.certainty === SURE && !quiz.feedback.grade.right && currentQuizItem(quiz).figure === undefined
    ? wrapHanging([], line('You were sure, so this comes back early in your review.', 'unknown'), columns)
    : []

/** The explanations without their options' text, each with its option's number. Wrong choices come first. */
const reasonBlocks = (quiz: QuizState, columns: number, theme: Theme): readonly LineBlock[] =>
  gradedOptionsOf(quiz, theme)
    .filter(({ isExplained }) => isExplained)
    .sort((a, b) => Number(a.right) - Number(b.right))
    .map(option => wrapHanging(option.prefix, reasonOf(option, quiz), columns))

/**
 * Draws the explanations for an answered question, without the question or its options. The blank rows between them are
 * dropped if they do not fit.
 */
export const drawOptionReasons = (quiz: QuizState, { columns, rows }: Size, theme: Theme): LineBlock => {
  const blocks = [...reasonBlocks(quiz, columns, theme), drawReviewNote(quiz, columns)]
  return joinWithBlankRows(blocks).length <= rows ? joinWithBlankRows(blocks) : blocks.flat()
}

/**
 * Draws an answered question. `parts` says whether its options follow, their explanations (`reasons`), or both. If
 * there are too few rows, it drops the blank rows first, then the options without an explanation, and then the
 * question.
 */
export const drawAnsweredQuestion = (
  quiz: QuizState,
  parts: 'options' | 'reasons' | 'both',
  { columns, rows }: Size,
  theme: Theme,
): LineBlock => {
  const stem = wrapHanging([], line(sanitizeLine(currentQuizItem(quiz).stem)), columns)
  const blockOf = (option: GradedOption): LineBlock => {
    const style = option.chosen ? 'strong' : option.right ? 'plain' : 'old'
    const indent = line(' '.repeat(lineWidth(option.prefix)))
    return [
      ...wrapHanging(option.prefix, line(sanitizeLine(option.say), style), columns),
      ...(parts === 'both' && option.isExplained ? wrapHanging(indent, reasonOf(option, quiz), columns) : []),
    ]
  }
  const graded = gradedOptionsOf(quiz, theme)
  const all = parts === 'reasons' ? reasonBlocks(quiz, columns, theme) : graded.map(blockOf)
  const explained = parts === 'reasons' ? all : graded.filter(({ isExplained }) => isExplained).map(blockOf)
  const reviewNote = parts === 'options' ? [] : drawReviewNote(quiz, columns)
  const layouts = [
    joinWithBlankRows([stem, ...all, reviewNote]),
    joinWithBlankRows([stem, all.flat(), reviewNote]),
    [stem, ...all, reviewNote].flat(),
    [stem, ...explained, reviewNote].flat(),
    [...explained, reviewNote].flat(),
  ]
  return layouts.find(lines => theme.screenReader || lines.length <= rows) ?? explained.flat()
}

import { CERTAINTY_SURE, type OptionFeedback } from '../../course/questions/grade.ts'
import { type Line, line, lineWidth, type TextSpan } from '../line.ts'
import { joinWithBlankRows, type LineBlock } from '../prose/line-blocks.ts'
import { hasNumericOption } from '../prose/numbered-options.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Size } from '../size.ts'
import type { Theme } from '../theme.ts'
import { wrapAfterPrefix } from '../wrap-text.ts'
import { currentQuizQuestion, type QuizState } from './quiz-state.ts'

export const optionMarkOf = ({ right, chosen }: OptionFeedback, { input }: QuizState, { glyph }: Theme): TextSpan =>
  right && !chosen && input.format === 'multiple'
    ? { text: `${glyph.open} `, style: 'unknown' }
    : right
      ? { text: `${glyph.ok} `, style: 'ok' }
      : { text: chosen ? `${glyph.bad} ` : '  ', style: 'bad' }

interface GradedOption extends OptionFeedback {
  /** The option's number in the list, followed by its tick or cross. */
  readonly prefix: Line
  readonly showsExplanation: boolean
}

type DisplayedOption = Omit<GradedOption, 'prefix'>

const displayedSteps = (steps: readonly OptionFeedback[], picked: readonly number[]): readonly DisplayedOption[] => {
  const firstMisplaced = steps.findIndex((_, index) => picked[index] !== index)
  const explainedIndex = firstMisplaced < 0 ? steps.length - 1 : firstMisplaced
  return steps.map(({ say, why }, index) => {
    const isInRightPlace = picked[index] === index
    return {
      say: isInRightPlace ? say : `${say} (yours: ${picked.indexOf(index) + 1})`,
      why,
      right: isInRightPlace,
      chosen: true,
      showsExplanation: index === explainedIndex,
    }
  })
}

const displayedOptions = ({ input, feedback }: QuizState): readonly DisplayedOption[] => {
  const options = feedback?.grade.options ?? []
  if (input.format === 'order') return displayedSteps(options, input.picked)
  const ordered = input.format === 'number' ? options : input.displayOrder.flatMap(index => options[index] ?? [])
  return ordered.map(option => ({ ...option, showsExplanation: option.chosen || option.right }))
}

const gradedOptionsOf = (quiz: QuizState, theme: Theme): readonly GradedOption[] =>
  displayedOptions(quiz).map((option, position, options) => {
    const bracket = hasNumericOption(options.map(({ say }) => say)) ? ')' : ''
    const number = quiz.input.format === 'number' ? [] : line(`${position + 1}${bracket} `, 'dim')
    return { ...option, prefix: [...number, optionMarkOf(option, quiz, theme)] }
  })

const explanationOf = ({ right, chosen, why }: GradedOption, { input }: QuizState): Line => {
  // Put the verdict first, because callers may draw a ✗ just before this text. Otherwise "✗ The write is lost" would
  // read as if the explanation itself were false.
  const lead = !right ? 'Not quite. ' : input.format === 'multiple' && !chosen ? 'You left this out. ' : ''
  return [{ text: lead, style: 'strong' }, { text: sanitizeLine(why) }]
}

/** Generated questions never come back in the review. */
const drawReviewNotice = (quiz: QuizState, columns: number): LineBlock =>
  quiz.feedback?.certainty === CERTAINTY_SURE && !quiz.feedback.grade.right && !currentQuizQuestion(quiz).isGenerated
    ? wrapAfterPrefix([], line('You were sure, so this comes back early in your review.'), columns)
    : []

const explanationBlocks = (quiz: QuizState, columns: number, theme: Theme): readonly LineBlock[] =>
  gradedOptionsOf(quiz, theme)
    .filter(({ showsExplanation }) => showsExplanation)
    .sort((a, b) => Number(a.right) - Number(b.right))
    .map(option => wrapAfterPrefix(option.prefix, explanationOf(option, quiz), columns))

export const drawOptionExplanations = (quiz: QuizState, { columns, rows }: Size, theme: Theme): LineBlock => {
  const blocks = [...explanationBlocks(quiz, columns, theme), drawReviewNotice(quiz, columns)]
  return joinWithBlankRows(blocks).length <= rows ? joinWithBlankRows(blocks) : blocks.flat()
}

export const verdictOf = ({ feedback }: QuizState, { glyph }: Theme): TextSpan =>
  feedback?.grade.right
    ? { text: `${glyph.ok} Right answer`, style: 'ok' }
    : { text: `${glyph.bad} Wrong answer`, style: 'bad' }

/**
 * With too few rows, drops the blank rows and then the unexplained options. If that is still too tall, the verdict and
 * the learner's mistakes come first, and the question last, unless the caller `offersQuestion` on a key.
 */
export const drawAnsweredQuestion = (
  quiz: QuizState,
  parts: 'options' | 'explanations' | 'both',
  { columns, rows }: Size,
  theme: Theme,
  offersQuestion = false,
): LineBlock => {
  const stem = line(sanitizeLine(currentQuizQuestion(quiz).stem))
  const question = wrapAfterPrefix([], stem, columns)
  const blockOf = (option: GradedOption): LineBlock => {
    const style = option.chosen ? 'strong' : option.right ? 'plain' : 'dim'
    const indent = line(' '.repeat(lineWidth(option.prefix)))
    return [
      ...wrapAfterPrefix(option.prefix, line(sanitizeLine(option.say), style), columns),
      ...(parts === 'both' && option.showsExplanation
        ? wrapAfterPrefix(indent, explanationOf(option, quiz), columns)
        : []),
    ]
  }
  const graded = gradedOptionsOf(quiz, theme)
  const allOptions = parts === 'explanations' ? explanationBlocks(quiz, columns, theme) : graded.map(blockOf)
  const explained = (options: readonly GradedOption[]): readonly LineBlock[] =>
    parts === 'explanations' ? allOptions : options.filter(({ showsExplanation }) => showsExplanation).map(blockOf)
  const reviewNotice = parts === 'options' ? [] : drawReviewNotice(quiz, columns)
  const layouts = [
    joinWithBlankRows([question, ...allOptions, reviewNotice]),
    joinWithBlankRows([question, allOptions.flat(), reviewNotice]),
    [question, ...allOptions, reviewNotice].flat(),
    [question, ...explained(graded), reviewNotice].flat(),
  ]
  const mistakesFirst = graded.toSorted(
    (a, b) => Number(a.right) - Number(b.right) || Number(a.chosen) - Number(b.chosen),
  )
  const answer = [[verdictOf(quiz, theme)], ...explained(mistakesFirst).flat(), ...reviewNotice]
  return (
    layouts.find(lines => theme.screenReader || lines.length <= rows) ??
    joinWithBlankRows([answer, offersQuestion ? [] : question])
  )
}

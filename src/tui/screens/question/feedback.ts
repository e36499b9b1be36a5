import { CERTAINTY_SURE, type OptionFeedback } from '../../../course/questions/grade.ts'
import { type Line, line, lineWidth, type TextSpan } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapAfterPrefix, wrapToWidth } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import { hasNumericOption } from '../../widgets/prose/numbered-options.ts'
import { textLine } from '../../widgets/prose/prose-lines.ts'
import { clearQuestionEndings } from '../../widgets/prose/question-endings.ts'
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
    const bracket = quiz.input.format !== 'multiple' && hasNumericOption(options.map(({ say }) => say)) ? ')' : ''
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
    ? wrapToWidth(line('You were sure, so this comes back early in your review.'), columns)
    : []

const explanationBlocks = (quiz: QuizState, columns: number, theme: Theme, hasDigits = true): readonly LineBlock[] =>
  gradedOptionsOf(quiz, theme)
    .filter(({ showsExplanation }) => showsExplanation)
    .sort((a, b) => Number(a.right) - Number(b.right))
    .map(option => wrapAfterPrefix(option.prefix.slice(hasDigits ? 0 : -1), explanationOf(option, quiz), columns))

export const drawOptionExplanations = (quiz: QuizState, { columns, rows }: Size, theme: Theme): LineBlock => {
  const blocks = [...explanationBlocks(quiz, columns, theme), drawReviewNotice(quiz, columns)]
  return joinWithBlankRows(blocks).length <= rows ? joinWithBlankRows(blocks) : blocks.flat()
}

export const verdictOf = ({ feedback }: QuizState, { glyph }: Theme): TextSpan =>
  feedback?.grade.right
    ? { text: `${glyph.ok} Right answer`, style: 'ok' }
    : { text: `${glyph.bad} Wrong answer`, style: 'bad' }

const stemOf = (quiz: QuizState): Line => line(sanitizeLine(currentQuizQuestion(quiz).stem))

const drawStem = (quiz: QuizState, columns: number): LineBlock => wrapToWidth(stemOf(quiz), columns)

const textOf = ({ say, chosen, right }: GradedOption): Line =>
  textLine(say, chosen ? 'strong' : right ? 'plain' : 'dim')

/** An answered list in the rows and columns that it had while it was open. */
const optionsInPlace = (quiz: QuizState, columns: number, theme: Theme): readonly LineBlock[] =>
  gradedOptionsOf(quiz, theme).map(option => {
    const [number, mark] = option.prefix
    // The mark takes the place of a box, as in "[x] ".
    const prefix = quiz.input.format === 'multiple' ? [number!, ...line(' '), mark!, ...line(' ')] : option.prefix
    return wrapAfterPrefix(prefix, textOf(option), columns)
  })

/** The forms of an answered question in which its options stay where they were, with the explanations below them. */
export const drawOptionsInPlace = (
  quiz: QuizState,
  { isCompact, explains }: { readonly isCompact: boolean; readonly explains: boolean },
  columns: number,
  theme: Theme,
): readonly LineBlock[] => {
  const options = optionsInPlace(quiz, columns, theme)
  const above = [drawStem(quiz, columns), isCompact ? options.flat() : joinWithBlankRows(options)]
  // Digits would look like more options, and one tick and one cross need none.
  const hasDigits = quiz.input.format === 'multiple'
  const reasons = explains
    ? [...explanationBlocks(quiz, columns, theme, hasDigits), drawReviewNotice(quiz, columns)]
    : []
  return [joinWithBlankRows([...above, ...reasons]), joinWithBlankRows([...above, reasons.flat()])]
}

/**
 * Each explanation stands under its option. With too few rows, drops the blank rows, then the unexplained options, and
 * then the question's setting. If that is still too tall, the verdict and the learner's mistakes come first.
 */
export const drawAnsweredQuestion = (
  quiz: QuizState,
  parts: 'options' | 'explanations' | 'both',
  { columns, rows }: Size,
  theme: Theme,
): LineBlock => {
  const question = drawStem(quiz, columns)
  const blockOf = (option: GradedOption): LineBlock => {
    const indent = line(' '.repeat(lineWidth(option.prefix)))
    return [
      ...wrapAfterPrefix(option.prefix, textOf(option), columns),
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
  const endings = clearQuestionEndings(stemOf(quiz)).map(text => wrapToWidth(text, columns))
  const layouts = [
    joinWithBlankRows([question, ...allOptions, reviewNotice]),
    joinWithBlankRows([question, allOptions.flat(), reviewNotice]),
    [question, ...allOptions, reviewNotice].flat(),
    ...endings.map(ending => [ending, ...explained(graded), reviewNotice].flat()),
  ]
  const mistakesFirst = graded.toSorted(
    (a, b) => Number(a.right) - Number(b.right) || Number(a.chosen) - Number(b.chosen),
  )
  return (
    layouts.find(lines => theme.screenReader || lines.length <= rows) ?? [
      [verdictOf(quiz, theme)],
      ...explained(mistakesFirst).flat(),
      ...reviewNotice,
    ]
  )
}

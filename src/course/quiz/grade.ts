import { assertNever } from '../../kernel/assert-never.ts'
import type { QuizQuestion } from './quiz-question.ts'

/** How sure the learner was of an answer: 1 a guess, 2 fairly sure, 3 sure. */
export type Certainty = 1 | 2 | 3

export const CERTAINTY_GUESS = 1
/** The default `Certainty`: the learner said neither that they were guessing nor that they were sure. */
export const CERTAINTY_FAIRLY_SURE: Certainty = 2
/** The highest `Certainty`: the learner said that they were sure of the answer. */
export const CERTAINTY_SURE = 3

/**
 * A learner's answer to a question. `choices` holds the chosen options, and `order` holds the steps in the order that
 * the learner gave them. Both hold 0-based indexes into the lists in `quiz.yaml`, however those lists were shuffled on
 * the screen.
 */
export type Answer =
  | { readonly kind: 'choices'; readonly choices: readonly number[] }
  | { readonly kind: 'order'; readonly order: readonly number[] }
  | { readonly kind: 'number'; readonly value: number }

/** One option of a graded question: its text (`say`), and the explanation of why it is right or wrong (`why`). */
export interface OptionFeedback {
  readonly say: string
  readonly right: boolean
  readonly chosen: boolean
  readonly why: string
}

/** A graded answer. It always comes with an explanation, never just right or wrong. */
export interface AnswerGrade {
  readonly right: boolean
  /** The explanation to show first: why the answer is right, or why the mistake is tempting. */
  readonly explanation: string
  /**
   * One entry for each option of the question. Two kinds of question have no options, and fill the list differently:
   * - `order`: an entry for each step. `right` is always true, and `chosen` says whether the step was placed correctly.
   * - `estimate`: an entry for the learner's number if it was wrong, and then an entry for the right number.
   */
  readonly options: readonly OptionFeedback[]
}

type ChoiceItem = Extract<QuizQuestion, { kind: 'single' | 'multiple' | 'line' }>

/**
 * The texts of a question's options, in file order. The options of an `order` question are its steps, and those of a
 * `line` question are lines of a program.
 *
 * The list is empty for an `estimate`. It is also empty for a question of kind `run` ("what happens in this run?"),
 * whose options are stored with a prediction in the lab file.
 */
export const optionTexts = (item: QuizQuestion): readonly string[] => {
  switch (item.kind) {
    case 'single':
    case 'multiple':
      return item.options.map(option => option.say)
    case 'line': {
      const lines = item.code.split('\n')
      // The screen numbers only the lines that can be chosen, so count those.
      const numberOf = (line: number): number => item.options.filter(option => option.line <= line).length
      return item.options.map(({ line }) => `line ${numberOf(line)}: ${(lines[line - 1] ?? '').trim()}`)
    }
    case 'order':
      return item.steps.map(step => step.say)
    case 'estimate':
    case 'run':
      return []
    default:
      return assertNever(item)
  }
}

/**
 * Grades an answer. A question of kind `run` only refers to a prediction in the lab file, so convert it with
 * `resolveQuizQuestion` first.
 */
export const gradeAnswer = (item: Exclude<QuizQuestion, { kind: 'run' }>, answer: Answer): AnswerGrade => {
  switch (item.kind) {
    case 'single':
    case 'multiple':
    case 'line':
      return gradeChoices(item, answer.kind === 'choices' ? answer.choices : [])
    case 'order':
      return gradeOrder(item, answer.kind === 'order' ? answer.order : [])
    case 'estimate':
      return gradeEstimate(item, answer.kind === 'number' ? answer.value : Number.NaN)
    default:
      return assertNever(item)
  }
}

const gradeChoices = (item: ChoiceItem, choices: readonly number[]): AnswerGrade => {
  const texts = optionTexts(item)
  const options = item.options.map((option, index) => ({
    say: texts[index] ?? '',
    right: option.right === true,
    chosen: choices.includes(index),
    why: option.why,
  }))
  const right = options.every(option => option.right === option.chosen)
  // After a right answer, explain the first right option. After a wrong one, explain a wrongly chosen option if there
  // is one, and otherwise a right option that was missed.
  const optionToExplain =
    options.find(option => (right ? option.right : option.chosen && !option.right)) ??
    options.find(option => option.right && !option.chosen)
  return { right, explanation: optionToExplain?.why ?? '', options }
}

const gradeOrder = (item: Extract<QuizQuestion, { kind: 'order' }>, order: readonly number[]): AnswerGrade => {
  const right = item.steps.every((_, index) => order[index] === index)
  const firstWrong = order.findIndex((step, index) => step !== index)
  const stepToExplain = item.steps[right ? item.steps.length - 1 : Math.max(firstWrong, 0)]
  return {
    right,
    explanation: stepToExplain?.why ?? '',
    options: item.steps.map((step, index) => ({
      say: step.say,
      right: true,
      chosen: order[index] === index,
      why: step.why,
    })),
  }
}

const gradeEstimate = (item: Extract<QuizQuestion, { kind: 'estimate' }>, value: number): AnswerGrade => {
  const right = value >= item.answer / item.within && value <= item.answer * item.within
  const explanation = right ? item.why : value < item.answer ? item.low : item.high
  const withUnit = (amount: number): string => `${amount} ${item.unit}`.trim()
  const say = right && value !== item.answer ? `${withUnit(item.answer)} (you said ${value})` : withUnit(item.answer)
  const options = [{ say, right: true, chosen: right, why: item.why }]
  return {
    right,
    explanation,
    options: right ? options : [{ say: withUnit(value), right: false, chosen: true, why: explanation }, ...options],
  }
}

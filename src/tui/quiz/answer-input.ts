import type { Certainty, QuizAnswer } from '../../course/quiz/grade.ts'
import { CERTAINTY_FAIRLY_SURE, CERTAINTY_GUESSED, CERTAINTY_SURE } from '../../course/quiz/grade.ts'
import { isErasingKey, textAfterErasing } from '../prose/text-field.ts'

export type AnswerFormat = 'single' | 'multiple' | 'order' | 'number'

export interface AnswerInput {
  readonly format: AnswerFormat
  /** Indexes into the question's options. */
  readonly displayOrder: readonly number[]
  /** Indexes into the question's options, in the order in which they were chosen. */
  readonly picked: readonly number[]
  readonly typed: string
  readonly certainty: Certainty
  readonly phase: 'answer' | 'submitted'
}

export interface AnswerInputUpdate {
  readonly input: AnswerInput
  readonly submission: { readonly answer: QuizAnswer; readonly certainty: Certainty } | null
}

export const createAnswerInput = (format: AnswerFormat, displayOrder: readonly number[]): AnswerInput => ({
  format,
  displayOrder,
  picked: [],
  typed: '',
  certainty: CERTAINTY_FAIRLY_SURE,
  phase: 'answer',
})

export const isAnswerInputEmpty = ({ phase, picked, typed }: AnswerInput): boolean =>
  phase === 'answer' && picked.length === 0 && typed === ''

const answerOf = ({ format, displayOrder, picked, typed }: AnswerInput): QuizAnswer | null => {
  if (format === 'order') return picked.length === displayOrder.length ? { kind: 'order', order: picked } : null
  if (format === 'number')
    return /\d/.test(typed) && Number.isFinite(Number(typed)) ? { kind: 'number', value: Number(typed) } : null
  return picked.length === 0 ? null : { kind: 'choices', choices: picked.toSorted((a, b) => a - b) }
}

const withoutSubmitting = (input: AnswerInput): AnswerInputUpdate => ({ input, submission: null })

const submit = (input: AnswerInput): AnswerInputUpdate => {
  const answer = answerOf(input)
  if (answer === null) return withoutSubmitting(input)
  return { input: { ...input, phase: 'submitted' }, submission: { answer, certainty: input.certainty } }
}

/** These keys mark how certain an answer is. A second press removes the mark. */
export const CERTAINTY_KEYS = [
  { key: 's', label: 'sure', certainty: CERTAINTY_SURE },
  { key: 'g', label: 'a guess', certainty: CERTAINTY_GUESSED },
] as const

const pickOption = (input: AnswerInput, digit: number): AnswerInputUpdate => {
  const { format, displayOrder, picked } = input
  const option = displayOrder[digit - 1]
  if (option === undefined) return withoutSubmitting(input)
  if (format === 'single') return submit({ ...input, picked: [option] })
  if (format === 'multiple') {
    const others = picked.filter(candidate => candidate !== option)
    return withoutSubmitting({ ...input, picked: others.length < picked.length ? others : [...picked, option] })
  }
  const next = picked.includes(option) ? input : { ...input, picked: [...picked, option] }
  return next.picked.length === displayOrder.length ? submit(next) : withoutSubmitting(next)
}

const NUMBER_KEY = /^[0-9.-]$/
/** The length of the longest number that the learner can type. The limit is a rough choice. */
const MAX_TYPED_CHARACTERS = 12

/**
 * Enter and the digits that pick an option are left out, because this only serves to detect a wrong keyboard layout.
 */
export const isKeyBoundInAnswerInput = ({ format }: AnswerInput, key: string): boolean =>
  CERTAINTY_KEYS.some(entry => entry.key === key) || (format === 'number' && NUMBER_KEY.test(key))

/** A single choice is submitted at once, and an order as soon as it is complete. The other formats wait for enter. */
export const onAnswerInputKey = (input: AnswerInput, key: string): AnswerInputUpdate => {
  const { phase, format } = input
  if (phase === 'submitted') return withoutSubmitting(input)
  const certainty = CERTAINTY_KEYS.find(entry => entry.key === key)?.certainty
  if (certainty !== undefined)
    return withoutSubmitting({ ...input, certainty: certainty === input.certainty ? CERTAINTY_FAIRLY_SURE : certainty })
  if (key === 'enter') return submit(input)
  if (isErasingKey(key)) {
    const picked = key === 'ctrl+u' ? [] : input.picked.slice(0, -1)
    return withoutSubmitting({ ...input, typed: textAfterErasing(input.typed, key), picked })
  }
  if (format === 'number')
    return withoutSubmitting(
      NUMBER_KEY.test(key) && input.typed.length < MAX_TYPED_CHARACTERS
        ? { ...input, typed: input.typed + key }
        : input,
    )
  return /^[1-9]$/.test(key) ? pickOption(input, Number(key)) : withoutSubmitting(input)
}

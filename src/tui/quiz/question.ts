import type { Answer, Certainty } from '../../course/quiz/grade.ts'
import { FAIRLY_SURE, GUESS, SURE } from '../../course/quiz/grade.ts'

/** How a question is answered: choose one, mark several, name the steps in order, or type a number. */
export type QuestionForm = 'single' | 'multiple' | 'order' | 'number'

/** A question on the screen. Nothing is chosen before a key has been pressed. */
export interface Question {
  readonly form: QuestionForm
  /** The options as they are listed, by their number in the file. */
  readonly shown: readonly number[]
  /** What was chosen so far, by its number in the file; for steps in the order in which they were named. */
  readonly picked: readonly number[]
  readonly typed: string
  /** Fairly sure, unless the learner marks the answer before giving it. */
  readonly certainty: Certainty
  readonly phase: 'answer' | 'stored'
}

/** The question as it stands after a key, and the answer once it is complete. */
export interface Asked {
  readonly question: Question
  readonly answered: { readonly answer: Answer; readonly certainty: Certainty } | null
}

export const ask = (form: QuestionForm, shown: readonly number[]): Question => ({
  form,
  shown,
  picked: [],
  typed: '',
  certainty: FAIRLY_SURE,
  phase: 'answer',
})

/** Whether nothing has been chosen or typed yet. */
export const isUntouched = ({ phase, picked, typed }: Question): boolean =>
  phase === 'answer' && picked.length === 0 && typed === ''

const answerOf = ({ form, shown, picked, typed }: Question): Answer | null => {
  if (form === 'order') return picked.length === shown.length ? { kind: 'order', order: picked } : null
  if (form === 'number')
    return /\d/.test(typed) && Number.isFinite(Number(typed)) ? { kind: 'number', value: Number(typed) } : null
  return picked.length === 0 ? null : { kind: 'choices', choices: picked.toSorted((a, b) => a - b) }
}

const waiting = (question: Question): Asked => ({ question, answered: null })

const complete = (question: Question): Asked => {
  const answer = answerOf(question)
  if (answer === null) return waiting(question)
  return { question: { ...question, phase: 'stored' }, answered: { answer, certainty: question.certainty } }
}

/** The keys that mark an answer. A second press takes the mark away. */
export const MARKS = [
  { key: 's', label: 'sure', certainty: SURE },
  { key: 'g', label: 'a guess', certainty: GUESS },
] as const

const pick = (question: Question, digit: number): Asked => {
  const { form, shown, picked } = question
  const option = shown[digit - 1]
  if (option === undefined) return waiting(question)
  if (form === 'single') return complete({ ...question, picked: [option] })
  if (form === 'multiple') {
    const without = picked.filter(one => one !== option)
    return waiting({ ...question, picked: without.length < picked.length ? without : [...picked, option] })
  }
  const named = picked.includes(option) ? question : { ...question, picked: [...picked, option] }
  return named.picked.length === shown.length ? complete(named) : waiting(named)
}

/** What a key does to a question. */
export const answerKey = (question: Question, key: string): Asked => {
  const { phase, form } = question
  if (phase === 'stored') return waiting(question)
  const mark = MARKS.find(one => one.key === key)?.certainty
  if (mark !== undefined) return waiting({ ...question, certainty: mark === question.certainty ? FAIRLY_SURE : mark })
  if (key === 'enter') return complete(question)
  if (key === 'backspace')
    return waiting({ ...question, typed: question.typed.slice(0, -1), picked: question.picked.slice(0, -1) })
  if (form === 'number')
    return waiting(
      /^[0-9.-]$/.test(key) && question.typed.length < 12 ? { ...question, typed: question.typed + key } : question,
    )
  return /^[1-9]$/.test(key) ? pick(question, Number(key)) : waiting(question)
}

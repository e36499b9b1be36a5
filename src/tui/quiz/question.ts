import type { Answer, Certainty } from '../../course/quiz/grade.ts'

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
  /** First the answer, then how sure one is; then it is stored. */
  readonly phase: 'answer' | 'certainty' | 'stored'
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

/** On to how sure one is, once there is an answer. */
const complete = (question: Question): Asked =>
  waiting(answerOf(question) === null ? question : { ...question, phase: 'certainty' })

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
  if (phase === 'certainty') {
    const answer = answerOf(question)
    if (key === 'escape' || key === 'backspace') return waiting({ ...question, picked: [], phase: 'answer' })
    if (answer === null || !/^[123]$/.test(key)) return waiting(question)
    return { question: { ...question, phase: 'stored' }, answered: { answer, certainty: Number(key) as Certainty } }
  }
  if (key === 'enter') return complete(question)
  if (key === 'backspace')
    return waiting({ ...question, typed: question.typed.slice(0, -1), picked: question.picked.slice(0, -1) })
  if (form === 'number')
    return waiting(
      /^[0-9.-]$/.test(key) && question.typed.length < 12 ? { ...question, typed: question.typed + key } : question,
    )
  return /^[1-9]$/.test(key) ? pick(question, Number(key)) : waiting(question)
}

import type { Happening } from '../../course/learner/progress-event.ts'
import { type Answer, type Certainty, type Grade, grade, optionTexts } from '../../course/quiz/grade.ts'
import { shuffledOrder } from '../../course/quiz/shuffle.ts'
import type { FiledItem } from './filed-items.ts'
import { ask, type Question } from './question.ts'

/** A quiz under way: one item a screen, certainty asked, feedback at once. */
export interface QuizState {
  readonly items: readonly FiledItem[]
  readonly at: number
  readonly question: Question
  /** The answer while it is being saved; feedback waits until it is on disk. */
  readonly saving: { readonly answer: Answer; readonly certainty: Certainty } | null
  readonly feedback: { readonly grade: Grade; readonly certainty: Certainty } | null
  /** What became of the items so far. */
  readonly results: readonly Result[]
}

/** Whether an answer was right, and how sure the learner was of it. */
export interface Result {
  readonly item: FiledItem
  readonly right: boolean
  readonly certainty: Certainty
}

/** The words for how sure one is, by the key that says so. */
export const CERTAINTIES: { readonly [certainty in Certainty]: string } = { 1: 'a guess', 2: 'fairly sure', 3: 'sure' }

const formOf = (item: FiledItem): Question['form'] => {
  if (item.kind === 'order') return 'order'
  if (item.kind === 'estimate') return 'number'
  return item.kind === 'multiple' ? 'multiple' : 'single'
}

/** Options are shuffled once an item: the order depends on the item alone, so a retry shows the same. Lines of code keep theirs. */
export const orderOf = (item: FiledItem): readonly number[] => {
  const count = optionTexts(item).length
  if (item.kind === 'line') return Array.from({ length: count }, (_, index) => index)
  const order = shuffledOrder(count, item.id)
  const solved = item.kind === 'order' && order.every((step, index) => step === index)
  return solved ? order.toReversed() : order
}

const questionOf = (item: FiledItem): Question => ask(formOf(item), orderOf(item))

/** Begins a quiz; undefined when there is no item. */
export const startQuiz = (items: readonly FiledItem[], at = 0): QuizState | undefined => {
  const item = items[at]
  return item && { items, at, question: questionOf(item), saving: null, feedback: null, results: [] }
}

export const currentItem = (quiz: QuizState): FiledItem => {
  const item = quiz.items[quiz.at]
  if (!item) throw new Error(`a quiz of ${quiz.items.length} items stands at ${quiz.at}`)
  return item
}

/** Whether this is the record of the answer that the quiz waits for. */
export const isAnswered = (quiz: QuizState, happenings: readonly Happening[]): boolean =>
  quiz.saving !== null && happenings.some(each => each.kind === 'answered' && each.item === currentItem(quiz).id)

/** The answer is on disk: show what it was worth. */
export const showFeedback = (quiz: QuizState): QuizState => {
  if (!quiz.saving) return quiz
  const judged = grade(currentItem(quiz), quiz.saving.answer)
  const { certainty } = quiz.saving
  return {
    ...quiz,
    saving: null,
    feedback: { grade: judged, certainty },
    results: [...quiz.results, { item: currentItem(quiz), right: judged.right, certainty }],
  }
}

/** The next item; undefined after the last. */
export const nextItem = (quiz: QuizState): QuizState | undefined => {
  const next = startQuiz(quiz.items, quiz.at + 1)
  return next && { ...next, results: quiz.results }
}

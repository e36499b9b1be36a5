import { lessonProgress, type Progress } from '../../course/learner/progress.ts'
import type { Happening } from '../../course/learner/progress-event.ts'
import type { Updated } from '../app/message.ts'
import { closed, type Model, type Screen, withShown } from '../app/model.ts'
import type { Pressed } from '../keymap.ts'
import { answerKey } from './question.ts'
import { currentItem, isAnswered, type QuizState, showFeedback } from './quiz-state.ts'
import { nextQuestion, savedUnder, type TopicQuiz } from './topic-quiz.ts'

/** A question after a key, and what is to be recorded once it is answered. */
export const answerItem = (
  quiz: QuizState,
  key: string,
  lesson: string,
  progress: Progress,
): { readonly quiz: QuizState; readonly happenings: readonly Happening[] } => {
  if (quiz.saving !== null) return { quiz, happenings: [] }
  const { question, answered } = answerKey(quiz.question, key)
  const next = { ...quiz, question, saving: answered }
  if (answered === null) return { quiz: next, happenings: [] }
  const item = currentItem(quiz)
  const right = showFeedback(next).feedback?.grade.right ?? false
  const attempts = lessonProgress(progress, lesson).answers.get(item.id)?.attempts ?? 0
  return {
    quiz: next,
    happenings: [{ kind: 'answered', lesson, item: item.id, ...answered, right, attempt: attempts + 1 }],
  }
}

/** What a key does in a quiz outside the lessons. */
export const quizKey = (model: Model, screen: Extract<Screen, { kind: 'quiz' }>, { id, action }: Pressed): Updated => {
  const { state } = screen
  const shown = (next: TopicQuiz): Model => withShown(model, { ...screen, state: next })
  if (state.source === null) return action === 'next' ? [closed(model), []] : [model, []]
  if (state.quiz === null) return [model, []]
  if (state.quiz.feedback === null) {
    const { quiz, happenings } = answerItem(state.quiz, id, savedUnder(state.source), model.progress)
    return [shown({ ...state, quiz }), happenings.length === 0 ? [] : [{ type: 'record', happenings }]]
  }
  if (action !== 'next') return [model, []]
  const next = nextQuestion(state, model.course, model.progress)
  return [shown(next), next.source === null ? [] : [{ type: 'pose-question', source: next.source }]]
}

/** The answer is on disk: the quiz says what it was worth. */
export const quizRecorded = (state: TopicQuiz, happenings: readonly Happening[]): TopicQuiz =>
  state.quiz !== null && isAnswered(state.quiz, happenings) ? { ...state, quiz: showFeedback(state.quiz) } : state

import type { Progress } from '../../course/learner/progress.ts'
import type { Happening } from '../../course/learner/progress-event.ts'
import type { Pressed } from '../keymap.ts'
import type { Context } from '../screen/context.ts'
import type { Turn } from '../screen/turn.ts'
import { answerKey } from './question.ts'
import { attemptsAt, currentItem, isAnswered, type QuizState, showFeedback } from './quiz-state.ts'
import { playScene } from './scene.ts'
import { nextQuestion, pose, savedUnder, stopTopic, type TopicQuiz } from './topic-quiz.ts'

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
  const attempt = attemptsAt(progress, lesson, item) + 1
  return {
    quiz: next,
    happenings: [
      { kind: 'answered', lesson, item: item.id, ...answered, right, attempt, ...(quiz.id && { quiz: quiz.id }) },
    ],
  }
}

/** What a key does in a quiz outside the lessons. */
export const quizKey = (state: TopicQuiz, { id, action }: Pressed, { course, progress }: Context): Turn<TopicQuiz> => {
  if (state.source === null) return action === 'next' || action === 'back' ? { state, leaves: 'back' } : { state }
  if (action === 'back') {
    // A quiz that is left says first how many were right.
    const stopped = stopTopic(state, course, progress)
    return stopped.results.length > 0 ? { state: stopped } : { state, leaves: 'back' }
  }
  if (state.quiz === null) return { state }
  if (state.quiz.feedback === null) {
    const { quiz, happenings } = answerItem(state.quiz, id, savedUnder(state.source), progress)
    return { state: { ...state, quiz }, happenings }
  }
  if (id === 'space') return { state: playScene(state) }
  if (action !== 'next') return { state }
  if (state.scene !== undefined) return { state: { ...state, scene: undefined } }
  const next = nextQuestion(state, course, progress)
  return { state: next, effects: pose(next) }
}

/** The answer is on disk: the quiz says what it was worth. */
export const quizRecorded = (state: TopicQuiz, happenings: readonly Happening[]): TopicQuiz =>
  state.quiz !== null && isAnswered(state.quiz, happenings)
    ? playScene({ ...state, quiz: showFeedback(state.quiz) })
    : state

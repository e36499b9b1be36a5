import type { NewProgressEvent } from '../../../course/events/progress-event.ts'
import type { Progress } from '../../../course/learner/progress.ts'
import { gradeAnswer } from '../../../course/questions/grade.ts'
import { describeIdleKey, isDigitKey, type PressedKey } from '../../widgets/keymap.ts'
import { isKeyBoundInAnswerInput, onAnswerInputKey, submitNumber } from './answer-input.ts'
import { countQuestionAttempts, currentQuizQuestion, type QuizState } from './quiz-state.ts'

export const QUIZ_RETRY_KEY = '!'

/**
 * The caller must save `events`. `ownerId` names the lesson, track or generator that the question comes from; the event
 * calls it `lesson` in every case.
 */
export const onCurrentQuestionKey = (
  quiz: QuizState,
  key: string,
  ownerId: string,
  progress: Progress,
): { readonly quiz: QuizState; readonly events: readonly NewProgressEvent[] } => {
  if (quiz.answerBeingSaved !== null) return { quiz, events: [] }
  const question = currentQuizQuestion(quiz)
  const { input, submission } =
    question.kind === 'estimate' && key === 'enter'
      ? submitNumber(quiz.input, question)
      : onAnswerInputKey(quiz.input, key)
  const next: QuizState = { ...quiz, input, answerBeingSaved: submission }
  if (submission === null) return { quiz: next, events: [] }
  const { right } = gradeAnswer(question, submission.answer)
  const attempt = countQuestionAttempts(progress, ownerId, question) + 1
  return {
    quiz: next,
    events: [
      {
        kind: 'answered',
        lesson: ownerId,
        item: question.id,
        ...submission,
        right,
        attempt,
        ...(quiz.id && { quiz: quiz.id }),
      },
    ],
  }
}

export const describeIdleKeyInQuestion = ({ feedback, input }: QuizState, key: PressedKey): string => {
  if (feedback === null)
    return `Answer first: ${input.format === 'number' ? 'type a number' : `press a number from 1 to ${input.displayOrder.length}`}.`
  return isDigitKey(key.id) || isKeyBoundInAnswerInput(input, key.id)
    ? 'You have answered this one. Press enter to go on.'
    : describeIdleKey(key, 'Press enter to go on.')
}

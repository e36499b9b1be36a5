import { lessonProgress, type Progress } from '../../../../course/learner/progress.ts'
import type { TaskOf } from '../../../../course/play/task.ts'
import { RETRY_QUIZ_ID } from '../../../../course/quiz/scores.ts'
import { line } from '../../../terminal/line.ts'
import type { PressedKey } from '../../../widgets/keymap.ts'
import { joinWithBlankRows } from '../../../widgets/prose/line-blocks.ts'
import { BACK_FROM_FIELD_KEY, BACK_FROM_FIELD_NOTICE } from '../../../widgets/prose/text-field.ts'
import { isAnswerInputEmpty, isKeyBoundInAnswerInput, ownsBackspace } from '../../question/answer-input.ts'
import { onCurrentQuestionKey, QUIZ_RETRY_KEY } from '../../question/question-keys.ts'
import { keyHintsForSubmitting, questionKeyHints, questionLines } from '../../question/question-lines.ts'
import {
  advanceQuiz,
  currentQuizQuestion,
  includesAnswerBeingSaved,
  openOptionsOf,
  type QuizState,
  startQuiz,
  withGradedAnswer,
} from '../../question/quiz-state.ts'
import { quizScoreLines, wronglyAnsweredQuestions } from '../../question/result.ts'
import { type PageState, type QuizProgress, resetSkipWarning, withTaskChanges } from '../page-state.ts'
import { type TaskKind, type TaskTransition, turnPageOnEnter, warnOrSkip } from './task-kind.ts'

export type QuestionsTask = TaskOf<'questions'> & QuizProgress

type QuestionsState = PageState<QuestionsTask>
type QuestionsTransition = TaskTransition<QuestionsTask>

const answerQuestion = (
  state: QuestionsState,
  asked: QuizState,
  key: string,
  progress: Progress,
): QuestionsTransition => {
  const { quiz, events } = onCurrentQuestionKey(asked, key, state.lesson.id, progress)
  const isMissing = key === 'enter' && quiz.input.phase === 'answer' && quiz.input.format !== 'number'
  const notice = isAnswerInputEmpty(quiz.input) ? 'Choose an answer first.' : 'Finish your answer first.'
  return { state: withTaskChanges(resetSkipWarning(state), { quiz }), events, ...(isMissing && { notice }) }
}

const onKeyWhileAsking = (
  state: QuestionsState,
  quiz: QuizState,
  { id, action }: PressedKey,
  progress: Progress,
): QuestionsTransition => {
  const isEmpty = isAnswerInputEmpty(quiz.input)
  const isBack = ownsBackspace(quiz.input) ? isEmpty && id === BACK_FROM_FIELD_KEY : action === 'previous'
  if (isBack) return { state, turn: 'back' }
  if (isEmpty && action === 'previous') return { state, notice: BACK_FROM_FIELD_NOTICE }
  if (isEmpty && action === 'next' && lessonProgress(progress, state.lesson.id).status === 'finished')
    return warnOrSkip(state, 'Give an answer, or press enter again to skip the questions.')
  return answerQuestion(state, quiz, id, progress)
}

const retryMistakes = (state: QuestionsState): QuestionsState => {
  const quiz = startQuiz(wronglyAnsweredQuestions(state.task.results), { id: RETRY_QUIZ_ID })
  return quiz === undefined ? state : withTaskChanges(state, { quiz })
}

/** A page of questions hides the run, so no key acts on it. */
export const questionsKind: TaskKind<QuestionsTask> = {
  start: task => ({ ...task, quiz: startQuiz(task.questions) ?? null, results: [] }),
  isFinished: ({ task }) => task.quiz === null,
  enter({ task: { quiz } }) {
    if (quiz === null) return turnPageOnEnter()
    return {
      does: 'go-on',
      label: quiz.questionIndex + 1 < quiz.questions.length ? 'next question' : 'your score',
      perform: state => ({ state: withTaskChanges(state, { quiz: advanceQuiz(quiz) ?? null, results: quiz.results }) }),
    }
  },
  onOpened(state) {
    const left = state.quizTaskToResume
    return { state: left !== null && left.optional === state.task.optional ? withTaskChanges(state, left) : state }
  },
  onKey(state, key, progress) {
    const { quiz } = state.task
    if (quiz?.feedback === null) return onKeyWhileAsking(state, quiz, key, progress)
    if (key.action === 'next' || key.action === 'previous') return null
    return { state: quiz === null && key.id === QUIZ_RETRY_KEY ? retryMistakes(state) : state }
  },
  onSaved(state, events) {
    const { quiz } = state.task
    return quiz && includesAnswerBeingSaved(events, quiz)
      ? withTaskChanges(state, { quiz: withGradedAnswer(quiz) })
      : state
  },
  isKeyBound: ({ task: { quiz } }, id) =>
    quiz === null ? id === QUIZ_RETRY_KEY : isKeyBoundInAnswerInput(quiz.input, id),
  lines: ({ task }, { columns }) => (task.results.length > 0 ? quizScoreLines(task.results, columns) : []),
  wholePane: ({ task: { quiz } }, layout, theme) =>
    quiz &&
    joinWithBlankRows([
      [line(`Question ${quiz.questionIndex + 1} of ${quiz.questions.length}`, 'title')],
      questionLines(quiz, { ...layout, rows: layout.rows - 2 }, theme),
    ]),
  feedback: ({ task: { quiz } }) => (quiz?.feedback ? (currentQuizQuestion(quiz).assumed ?? null) : null),
  keyHints({ task: { quiz, results } }, enter, progress) {
    if (quiz?.feedback === null) return [...questionKeyHints(quiz, progress), ...keyHintsForSubmitting(quiz)]
    const canRetry = quiz === null && wronglyAnsweredQuestions(results).length > 0
    return canRetry ? [{ key: QUIZ_RETRY_KEY, label: 'try the wrong ones again' }, enter] : [enter]
  },
  options: ({ task: { quiz } }) => quiz && openOptionsOf(quiz),
}

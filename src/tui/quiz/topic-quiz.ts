import type { CourseIndex } from '../../course/catalogue/course.ts'
import type { Progress } from '../../course/learner/progress.ts'
import { type AnswerEvent, answersTo, latestQuizPass } from '../../course/quiz/latest-pass.ts'
import {
  generatedQuestionAt,
  pseudoLessonIdFor,
  type QuestionSource,
  type QuizTopic,
  remainingTopicQuestions,
} from '../../course/quiz/quiz-topic.ts'
import { currentRound } from '../../course/quiz/round.ts'
import { RETRY_QUIZ_ID, type ScoredAnswer, toScoredAnswer } from '../../course/quiz/scores.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import type { AppEffect } from '../screen/effect.ts'
import { isQuestionUntouched } from './question.ts'
import { countItemAttempts, currentQuizItem, type QuizState, startQuiz } from './quiz-state.ts'
import type { ResolvedQuizItem } from './resolved-items.ts'

/**
 * A quiz question that is ready to be asked. For a prediction, `predictionPage` is the lesson opened at the page that
 * asks it, so that the run can be shown beside the question.
 */
export type LoadedQuizItem = ResolvedQuizItem & { readonly predictionPage?: LessonState }

/** The state of a quiz outside the lessons, which loads one question at a time. */
export interface TopicQuiz {
  readonly topic: QuizTopic
  /**
   * The quiz id that is saved with each answer: the topic's id in a full quiz, the round's id in a round (a short quiz
   * drawn from the topic), or `retry`.
   */
  readonly id: string
  /** The questions from lessons, in order. Empty in an endless quiz of generated questions. */
  readonly sources: readonly QuestionSource[]
  readonly questionIndex: number
  /** Where the current question comes from; null once the quiz is over. */
  readonly source: QuestionSource | null
  /** The current question, as a quiz of one item. Null while it is loading, and once the topic quiz is over. */
  readonly quiz: QuizState | null
  /** For a prediction, the lesson page whose stage is shown beside the question. */
  readonly predictionPage?: LessonState | undefined
  /**
   * The results of the questions that the learner has moved past. They start afresh when the learner retries the
   * mistakes.
   */
  readonly results: readonly TopicResult[]
  /** The results of the first try. Set during a retry of the mistakes, and afterwards. */
  readonly firstTry?: readonly TopicResult[]
  /** The index of the page of weak lessons that the result screen shows. */
  readonly weakLessonsPage: number
}

/**
 * The result of one question. Results that are rebuilt from saved progress, when a quiz is resumed, have no `item` or
 * `misconceptions`.
 */
interface TopicResult extends ScoredAnswer {
  readonly item?: ResolvedQuizItem
  /** The misconceptions that a wrong answer suggests, by their names in `misconceptions.yaml`. */
  readonly misconceptions?: readonly string[]
}

const misconceptionsOf = (quiz: QuizState): readonly string[] => {
  const item = currentQuizItem(quiz)
  if (!('options' in item)) return item.misconceptions
  return quiz.question.picked.flatMap(index => item.options[index]?.misconception ?? [])
}

const sourceAt = (
  topic: QuizTopic,
  sources: readonly QuestionSource[],
  index: number,
  progress: Progress,
): QuestionSource | null => (sources.length > 0 ? sources[index] : generatedQuestionAt(topic, index, progress)) ?? null

/**
 * Starts a quiz of the questions `sources` or, if that is empty, an endless quiz of the topic's generated questions.
 * Its first question still has to be loaded, with `requestQuestion`.
 */
export const startTopicQuiz = (
  topic: QuizTopic,
  progress: Progress,
  sources: readonly QuestionSource[],
): TopicQuiz => ({
  topic,
  id: topic.id,
  sources,
  questionIndex: 0,
  weakLessonsPage: 0,
  source: sourceAt(topic, sources, 0, progress),
  quiz: null,
  results: [],
})

const resumeWithAnswers = (
  topic: QuizTopic,
  progress: Progress,
  done: readonly AnswerEvent[],
  remaining: readonly QuestionSource[],
): TopicQuiz => {
  const results = done.map(toScoredAnswer)
  const sources = [...results.map(({ source }) => source), ...remaining]
  return { ...startTopicQuiz(topic, progress, remaining), sources, questionIndex: done.length, results }
}

/** Starts a quiz of all the topic's questions, or resumes it if it was left unfinished. */
export const resumeFullQuiz = (topic: QuizTopic, progress: Progress): TopicQuiz => {
  const pass = latestQuizPass(topic.handWrittenSets, topic.id, progress)
  const remaining = remainingTopicQuestions(
    topic,
    progress,
    pass.map(answer => toScoredAnswer(answer).source),
  )
  return remaining.length === 0
    ? startTopicQuiz(topic, progress, remainingTopicQuestions(topic, progress))
    : resumeWithAnswers(topic, progress, pass, remaining)
}

/** Resumes the learner's unfinished short quiz on a topic, or else starts the next one. */
export const resumeQuizRound = (topic: QuizTopic, course: CourseIndex, progress: Progress): TopicQuiz => {
  const { id, givenAnswers, remainingQuestions } = currentRound(course, topic, progress)
  return { ...resumeWithAnswers(topic, progress, givenAnswers, remainingQuestions), id }
}

/**
 * Opens a quiz on a topic. A large topic is asked in rounds of a few questions. All questions are asked in one go if
 * the topic is small, or if the learner last stopped partway through such a full quiz.
 */
export const resumeTopicQuiz = (topic: QuizTopic, course: CourseIndex, progress: Progress): TopicQuiz => {
  const all = resumeFullQuiz(topic, progress)
  const latest = answersTo(topic.handWrittenSets, progress).findLast(({ quiz }) => quiz?.split('#')[0] === topic.id)
  return !topic.hasRounds || (all.questionIndex > 0 && latest?.quiz === topic.id)
    ? all
    : resumeQuizRound(topic, course, progress)
}

/**
 * Whether to offer a round (a short quiz drawn from a large topic). The offer appears on the result screen, where
 * `source` is null. It also appears in the full quiz, whose id is the topic's, until the learner starts to answer the
 * current question.
 */
export const canStartQuizRound = ({ topic, id, source, quiz }: TopicQuiz): boolean =>
  topic.hasRounds === true &&
  (source === null || (id === topic.id && quiz !== null && isQuestionUntouched(quiz.question)))

/** The effect that loads the current question, if there is one. */
export const requestQuestion = ({ source }: TopicQuiz): readonly AppEffect[] =>
  source === null ? [] : [{ type: 'load-question', source }]

const isLoadingQuestion = (state: TopicQuiz, source: QuestionSource): boolean =>
  state.quiz === null && state.source !== null && JSON.stringify(state.source) === JSON.stringify(source)

/** Shows a question that has been loaded, unless the quiz is no longer waiting for it. */
export const onQuestionLoaded = (
  state: TopicQuiz,
  source: QuestionSource,
  item: LoadedQuizItem,
  progress: Progress,
): TopicQuiz => {
  if (!isLoadingQuestion(state, source)) return state
  const timesAsked = [countItemAttempts(progress, lessonIdForAnswer(source), item)]
  return {
    ...state,
    quiz: startQuiz([item], { id: state.id, timesAsked }) ?? null,
    predictionPage: item.predictionPage,
  }
}

/** Moves from an answered question to the next one, or to the result screen. */
export const advanceToNextQuestion = (state: TopicQuiz, progress: Progress): TopicQuiz => {
  const { topic, sources, source, quiz } = state
  if (source === null || quiz === null) return state
  const questionIndex = state.questionIndex + 1
  const results = quiz.results.map(result => ({
    ...result,
    source,
    misconceptions: result.right ? [] : misconceptionsOf(quiz),
  }))
  return {
    ...state,
    questionIndex,
    results: [...state.results, ...results],
    source: sourceAt(topic, sources, questionIndex, progress),
    quiz: null,
  }
}

/** Stops the quiz early. All answers so far count, including one whose feedback is still on the screen. */
export const stopTopicQuiz = (state: TopicQuiz, progress: Progress): TopicQuiz => ({
  ...(state.quiz?.feedback ? advanceToNextQuestion(state, progress) : state),
  source: null,
  predictionPage: undefined,
  quiz: null,
})

/**
 * The id of the lesson under which an answer is saved. Generated questions belong to no lesson, and get a made-up id
 * for their kind.
 */
export const lessonIdForAnswer = (source: QuestionSource): string =>
  source.kind === 'hand-written' ? source.lesson : pseudoLessonIdFor(source.generatedKind)

/** The results of the first try, on which the score is based. A retry does not change them. */
export const firstTryResults = ({ firstTry, results }: TopicQuiz): readonly TopicResult[] => firstTry ?? results

/** The questions that were answered wrongly and have not been corrected in a retry. */
export const mistakesOf = ({ firstTry, sources, results }: TopicQuiz): readonly QuestionSource[] =>
  firstTry === undefined
    ? results.flatMap(({ source, right }) => (right ? [] : source))
    : sources.filter((_, index) => results[index]?.right !== true)

/** Starts a retry of the mistakes, which returns to the result screen when it ends. */
export const retryMistakes = (state: TopicQuiz, progress: Progress): TopicQuiz => ({
  ...startTopicQuiz(state.topic, progress, mistakesOf(state)),
  id: RETRY_QUIZ_ID,
  firstTry: firstTryResults(state),
})

/**
 * The misconceptions behind the wrong answers of the first try, the most frequent first, by their names in
 * `misconceptions.yaml`.
 */
export const rankedMisconceptions = (state: TopicQuiz): readonly string[] => {
  const all = firstTryResults(state).flatMap(({ misconceptions = [] }) => misconceptions)
  const countOf = (name: string): number => all.filter(candidate => candidate === name).length
  return [...new Set(all)].sort((a, b) => countOf(b) - countOf(a))
}

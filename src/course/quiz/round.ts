import type { CourseIndex } from '../catalogue/course.ts'
import type { Progress } from '../learner/progress.ts'
import { type AnswerEvent, answersTo } from './answer-history.ts'
import { CERTAINTY_GUESSED } from './grade.ts'
import { type HandWrittenQuestionRef, QUESTIONS_PER_ROUND, type QuizTopic } from './quiz-topic.ts'
import { RETRY_QUIZ_ID, whereQuestionIsTaught } from './scores.ts'
import { shuffle } from './shuffle.ts'

/**
 * A question that could be picked for a round, which is a batch of `QUESTIONS_PER_ROUND` questions from a long quiz.
 */
interface Candidate {
  readonly ref: HandWrittenQuestionRef
  /** The id of the lesson that teaches the question. */
  readonly lesson: string
  readonly status: 'missed' | 'unseen' | 'guessed' | 'known'
  readonly attemptCount: number
  /**
   * A which-lesson question describes a situation and offers a track's lessons as answers: "Which fallacy is behind
   * it?" Set only in the quiz on the question's own track, whose rounds have a quota of them.
   */
  readonly isWhichLessonQuestion: boolean
}

const HALF_ROUND = QUESTIONS_PER_ROUND / 2

const candidatesOf = (course: CourseIndex, topic: QuizTopic, answers: readonly AnswerEvent[]): readonly Candidate[] => {
  const whichLessonIds = course.tracks.find(({ id }) => id === topic.id)?.whichLessonQuestionIds ?? []
  return topic.handWrittenSets.flatMap(({ id, questionIds }) =>
    questionIds.map((questionId): Candidate => {
      const ref: HandWrittenQuestionRef = { kind: 'hand-written', ownerId: id, questionId }
      const history = answers.filter(
        answer => answer.lesson === id && answer.item === questionId && answer.quiz !== RETRY_QUIZ_ID,
      )
      const last = history.at(-1)
      return {
        ref,
        lesson: whereQuestionIsTaught(course, ref).id,
        status: !last ? 'unseen' : !last.right ? 'missed' : last.certainty === CERTAINTY_GUESSED ? 'guessed' : 'known',
        attemptCount: history.length,
        isWhichLessonQuestion: id === topic.id && whichLessonIds.includes(questionId),
      }
    }),
  )
}

/**
 * How many more questions a round needs in order to meet two quotas. One question can count towards both.
 * - Half of the round consists of which-lesson questions, if the track has enough of them.
 * - Every lesson that answers one of the track's which-lesson questions gets at least one question of any kind.
 */
const questionsNeededForQuotas = (whichLessonQuestions: readonly Candidate[], picked: readonly Candidate[]): number => {
  const uncovered = new Set(whichLessonQuestions.map(({ lesson }) => lesson))
  for (const { lesson } of picked) uncovered.delete(lesson)
  return Math.max(
    uncovered.size,
    Math.min(HALF_ROUND, whichLessonQuestions.length) -
      picked.filter(candidate => candidate.isWhichLessonQuestion).length,
  )
}

/**
 * A question with a lower rank is asked sooner. Missed (wrongly answered) and unseen questions tie, so that a round
 * mixes them. Once missed questions fill half of the round, further ones come after the unseen ones, because otherwise
 * a round that went badly would be repeated in full.
 */
const RANKS = { missed: 0, unseen: 0, missedBeyondHalf: 1, guessed: 2, known: 3 } as const

const trackOf = ({ lesson }: Candidate): string | undefined => lesson.split('/')[0]

/**
 * Rates `candidate` as the next question to add to a round. Each penalty in the result is one criterion, the most
 * important first. Candidates are compared penalty by penalty, and the lower value wins.
 */
const penaltiesOf = (
  candidate: Candidate,
  picked: readonly Candidate[],
  whichLessonQuestions: readonly Candidate[],
): readonly number[] => {
  const count = (matches: (other: Candidate) => boolean): number => picked.filter(matches).length
  const leavesTooFewSlotsForQuotas =
    questionsNeededForQuotas(whichLessonQuestions, [...picked, candidate]) >= QUESTIONS_PER_ROUND - picked.length
  const isMissed = candidate.status === 'missed'
  const isMissedBeyondHalf = isMissed && count(({ status }) => status === 'missed') >= HALF_ROUND
  const rank = RANKS[isMissedBeyondHalf ? 'missedBeyondHalf' : candidate.status]
  // If the quiz has which-lesson questions, let lessons repeat freely, or the learner could find the last answer by
  // elimination. The quota per lesson only sets a minimum, and questions of any kind meet it.
  const picksFromSameTrackAndLesson =
    whichLessonQuestions.length > 0
      ? []
      : [count(other => trackOf(other) === trackOf(candidate)), count(other => other.lesson === candidate.lesson)]
  // Prefer which-lesson questions until they fill half of the round. Then avoid them, because a track has few and later
  // rounds need some too.
  const wantsWhichLessonQuestion = count(({ isWhichLessonQuestion }) => isWhichLessonQuestion) < HALF_ROUND
  const isUnwantedKind = candidate.isWhichLessonQuestion !== wantsWhichLessonQuestion
  return [
    Number(leavesTooFewSlotsForQuotas),
    rank,
    ...picksFromSameTrackAndLesson,
    Number(!isMissed),
    Number(isUnwantedKind),
    candidate.attemptCount,
  ]
}

const compareLexicographically = (a: readonly number[], b: readonly number[]): number =>
  a.map((value, at) => value - (b[at] ?? 0)).find(difference => difference !== 0) ?? 0

/**
 * Picks the questions for one round of a long quiz, given the learner's earlier `answers`. Wrongly answered and
 * unseen questions come first, then guessed ones. Each group is shuffled by `seed`, so that the order does not reveal
 * which lesson a question comes from.
 *
 * A track's which-lesson questions, if it has any, get about half of the round.
 */
export const pickQuizRound = (
  course: CourseIndex,
  topic: QuizTopic,
  answers: readonly AnswerEvent[],
  seed: string,
): readonly HandWrittenQuestionRef[] => {
  const all = shuffle(candidatesOf(course, topic, answers), seed)
  const whichLessonQuestions = all.filter(({ isWhichLessonQuestion }) => isWhichLessonQuestion)
  const picked: Candidate[] = []
  while (picked.length < Math.min(QUESTIONS_PER_ROUND, all.length)) {
    const ranked = all
      .filter(candidate => !picked.includes(candidate))
      .map(candidate => ({ candidate, penalties: penaltiesOf(candidate, picked, whichLessonQuestions) }))
      .sort((a, b) => compareLexicographically(a.penalties, b.penalties))
    picked.push(...ranked.slice(0, 1).map(({ candidate }) => candidate))
  }
  return shuffle(picked, seed)
    .sort((a, b) => RANKS[a.status] - RANKS[b.status])
    .map(({ ref }) => ref)
}

/** Up to `QUESTIONS_PER_ROUND` questions of a long quiz. Quizzes of generated questions have no rounds. */
export interface QuizRound {
  /**
   * The topic's id and the round's number, as in `fallacies#2`. This id is saved with each answer, and is the seed for
   * picking the round's questions.
   */
  readonly id: string
  readonly givenAnswers: readonly AnswerEvent[]
  readonly remainingQuestions: readonly HandWrittenQuestionRef[]
}

/** The number of the topic's round in which the answer was given, such as 2 for `fallacies#2`, or 0 if in none. */
export const roundNumberOf = ({ quiz }: Pick<AnswerEvent, 'quiz'>, topic: Pick<QuizTopic, 'id'>): number => {
  const [, name, number] = /^(.*)#(\d{1,9})$/.exec(quiz ?? '') ?? []
  return name === topic.id ? Number(number) : 0
}

/**
 * The learner's unfinished round on this topic, or else the next round. Rounds are not stored, but reconstructed from
 * the round id that is saved with each answer.
 */
export const currentOrNextQuizRound = (course: CourseIndex, topic: QuizTopic, progress: Progress): QuizRound => {
  const answers = answersTo(topic.handWrittenSets, progress)
  const numberOf = (answer: AnswerEvent): number => roundNumberOf(answer, topic)
  const latest = answers.reduce((max, answer) => Math.max(max, numberOf(answer)), 0)
  const latestAnswers = answers.filter(answer => latest > 0 && numberOf(answer) === latest)
  const [first] = latestAnswers
  const isUnfinished = first !== undefined && latestAnswers.length < QUESTIONS_PER_ROUND
  const id = `${topic.id}#${isUnfinished ? latest : latest + 1}`
  const givenAnswers = isUnfinished ? latestAnswers : []
  // Ignore the answers given since the round started, so that a resumed round has the same questions.
  const remainingQuestions = pickQuizRound(
    course,
    topic,
    isUnfinished ? answers.slice(0, answers.indexOf(first)) : answers,
    id,
  )
    .filter(
      ({ ownerId, questionId }) =>
        !givenAnswers.some(answer => answer.lesson === ownerId && answer.item === questionId),
    )
    .slice(0, QUESTIONS_PER_ROUND - givenAnswers.length)
  return { id, givenAnswers, remainingQuestions }
}

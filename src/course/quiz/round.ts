import type { CourseIndex } from '../catalogue/course.ts'
import type { Progress } from '../learner/progress.ts'
import { GUESS } from './grade.ts'
import { type AnswerEvent, answersTo } from './latest-pass.ts'
import { type LessonQuestionSource, QUESTIONS_PER_ROUND, type QuizTopic } from './quiz-topic.ts'
import { RETRY_QUIZ_ID, topicOfQuestion } from './scores.ts'
import { shuffle } from './shuffle.ts'

interface Candidate {
  readonly source: LessonQuestionSource
  /** The id of the lesson that teaches the question. */
  readonly lesson: string
  readonly status: 'missed' | 'unseen' | 'guessed' | 'known'
  readonly attempts: number
  /**
   * Whether the question is a diagnosis, such as "Which fallacy is behind it?": one whose right answer is the title of
   * the lesson that teaches it. Only a quiz on a single track treats them specially.
   */
  readonly isDiagnosis: boolean
}

const HALF_ROUND = QUESTIONS_PER_ROUND / 2

const candidatesOf = (course: CourseIndex, topic: QuizTopic, answers: readonly AnswerEvent[]): readonly Candidate[] => {
  const diagnoses = course.tracks.find(({ id }) => id === topic.id)?.diagnoses ?? []
  return topic.lessons.flatMap(({ id, quizItems }) =>
    quizItems.map((item): Candidate => {
      const source = { kind: 'lesson', lesson: id, item } as const
      const history = answers.filter(
        answer => answer.lesson === id && answer.item === item && answer.quiz !== RETRY_QUIZ_ID,
      )
      const last = history.at(-1)
      return {
        source,
        lesson: topicOfQuestion(course, source).id,
        status: !last ? 'unseen' : !last.right ? 'missed' : last.certainty === GUESS ? 'guessed' : 'known',
        attempts: history.length,
        isDiagnosis: id === topic.id && diagnoses.includes(item),
      }
    }),
  )
}

/**
 * How many more questions must be picked until half of the round are diagnoses (or all diagnoses are picked, if there
 * are fewer), and every lesson that is the answer to a diagnosis has a question. One diagnosis can count towards both.
 */
const requiredQuestionCount = (diagnoses: readonly Candidate[], picked: readonly Candidate[]): number => {
  const uncovered = new Set(diagnoses.map(({ lesson }) => lesson))
  for (const { lesson } of picked) uncovered.delete(lesson)
  return Math.max(
    uncovered.size,
    Math.min(HALF_ROUND, diagnoses.length) - picked.filter(candidate => candidate.isDiagnosis).length,
  )
}

/**
 * How soon a question of each status is asked, lowest first. `penaltiesOf` gives the unused rank 1 to further missed
 * questions once these fill half of a round.
 */
const RANKS = { missed: 0, unseen: 0, guessed: 2, known: 3 } as const

const trackOf = ({ lesson }: Candidate): string | undefined => lesson.split('/')[0]

/** The penalties for asking this question next, most significant first. The lexicographically smallest list wins. */
const penaltiesOf = (
  candidate: Candidate,
  picked: readonly Candidate[],
  diagnoses: readonly Candidate[],
): readonly number[] => {
  const count = (matches: (other: Candidate) => boolean): number => picked.filter(matches).length
  const isMissed = candidate.status === 'missed'
  // While there are unseen questions, mistakes fill at most half of a round. Otherwise a bad round would be repeated in
  // full.
  const rank = isMissed && count(({ status }) => status === 'missed') >= HALF_ROUND ? 1 : RANKS[candidate.status]
  // Spread the round over tracks and lessons, but not if it has diagnoses: if every lesson came up exactly once, the
  // last diagnoses could be answered by elimination.
  const spread =
    diagnoses.length > 0
      ? []
      : [count(other => trackOf(other) === trackOf(candidate)), count(other => other.lesson === candidate.lesson)]
  // Diagnoses are scarce, so once they fill half of the round the rest are saved for later rounds.
  const wantsDiagnosis = count(({ isDiagnosis }) => isDiagnosis) < HALF_ROUND
  const leavesTooFewSlots =
    requiredQuestionCount(diagnoses, [...picked, candidate]) >= QUESTIONS_PER_ROUND - picked.length
  const isWrongKind = candidate.isDiagnosis !== wantsDiagnosis
  return [Number(leavesTooFewSlots), rank, ...spread, Number(!isMissed), Number(isWrongKind), candidate.attempts]
}

const compareLexicographically = (a: readonly number[], b: readonly number[]): number =>
  a.map((value, at) => value - (b[at] ?? 0)).find(difference => difference !== 0) ?? 0

/**
 * Picks the questions of a round for a learner who has given `answers`. It prefers, and puts first, those that they
 * missed or have not seen, then those that they guessed. Within each of these groups the order is shuffled by `seed`,
 * so that it does not reveal which lesson a question comes from.
 */
export const pickQuizRound = (
  course: CourseIndex,
  topic: QuizTopic,
  answers: readonly AnswerEvent[],
  seed: string,
): readonly LessonQuestionSource[] => {
  const all = shuffle(candidatesOf(course, topic, answers), seed)
  const diagnoses = all.filter(({ isDiagnosis }) => isDiagnosis)
  const picked: Candidate[] = []
  while (picked.length < Math.min(QUESTIONS_PER_ROUND, all.length)) {
    const ranked = all
      .filter(candidate => !picked.includes(candidate))
      .map(candidate => ({ candidate, penalties: penaltiesOf(candidate, picked, diagnoses) }))
      .sort((a, b) => compareLexicographically(a.penalties, b.penalties))
    picked.push(...ranked.slice(0, 1).map(({ candidate }) => candidate))
  }
  return shuffle(picked, seed)
    .sort((a, b) => RANKS[a.status] - RANKS[b.status])
    .map(({ source }) => source)
}

/** A round of a quiz, with its answered and its remaining questions. */
export interface QuizRound {
  /** Saved with each answer, and used as the round's seed: `cap#2` is the second round on `cap`. */
  readonly id: string
  readonly done: readonly AnswerEvent[]
  /** The questions that remain to be asked. */
  readonly open: readonly LessonQuestionSource[]
}

/**
 * The learner's unfinished round on this topic if there is one, otherwise the next. Rounds are not stored, but
 * reconstructed from the round id that is saved with each answer.
 */
export const currentRound = (course: CourseIndex, topic: QuizTopic, progress: Progress): QuizRound => {
  const answers = answersTo(topic.lessons, progress)
  const numberOf = ({ quiz }: AnswerEvent): number => {
    const [, name, number] = /^(.*)#(\d{1,9})$/.exec(quiz ?? '') ?? []
    return name === topic.id ? Number(number) : 0
  }
  const latest = answers.reduce((max, answer) => Math.max(max, numberOf(answer)), 0)
  const latestAnswers = answers.filter(answer => latest > 0 && numberOf(answer) === latest)
  const [first] = latestAnswers
  const isUnfinished = first !== undefined && latestAnswers.length < QUESTIONS_PER_ROUND
  const id = `${topic.id}#${isUnfinished ? latest : latest + 1}`
  const done = isUnfinished ? latestAnswers : []
  // Pick from the answers given before the round started, so that a resumed round has the same questions.
  const open = pickQuizRound(course, topic, isUnfinished ? answers.slice(0, answers.indexOf(first)) : answers, id)
    .filter(({ lesson, item }) => !done.some(answer => answer.lesson === lesson && answer.item === item))
    .slice(0, QUESTIONS_PER_ROUND - done.length)
  return { id, done, open }
}

import { isDeepStrictEqual } from 'node:util'
import { formatCount } from '../../kernel/plural.ts'
import { allLessons, type CourseIndex, type QuestionSet, questionSets, type Track } from '../catalogue/course.ts'
import { GENERATED_KINDS, type GeneratedKind } from '../generated/kinds.ts'
import { lessonProgress, type Progress } from '../learner/progress.ts'
import type { Route } from '../route/route.ts'
import { GUESS, SURE } from './grade.ts'
import { shuffle } from './shuffle.ts'

/**
 * Identifies a question in a quiz that is taken outside a lesson: one written in a `quiz.yaml`, or one generated from a
 * run. `item` is the question's id. For a question in a track's own `quiz.yaml`, `lesson` holds the track's id.
 */
export type QuestionSource =
  | { readonly kind: 'lesson'; readonly lesson: string; readonly item: string }
  /** Generated from a simulator run with this seed. It is unrelated to a `QuizItem` of kind `run`, which is written. */
  | { readonly kind: 'run'; readonly generatedKind: GeneratedKind; readonly seed: number }

/** Identifies a written question, of a lesson or a track, as opposed to a generated one. */
export type LessonQuestionSource = Extract<QuestionSource, { kind: 'lesson' }>

/** What a quiz can be about: a track, a lesson, the whole course, or an endless supply of generated questions. */
export interface QuizTopic {
  /** As `netsplit quiz` takes it: `fallacies`, `cap/cp-or-ap`, `everything`, `runs`, `runs/linearizable`. */
  readonly id: string
  readonly title: string
  readonly about: string
  /** The written questions: a set for each lesson, and one for each track's standalone questions. */
  readonly lessons: readonly QuestionSet[]
  /** The kinds of questions to generate; empty if the topic's questions come from lessons. */
  readonly generatedKinds: readonly GeneratedKind[]
  /** Whether the topic has too many questions for one sitting, and so is asked in rounds. */
  readonly hasRounds?: boolean
}

/** A long quiz is asked in rounds of this many questions. A topic with no more than this is not divided into rounds. */
export const QUESTIONS_PER_ROUND = 10

const questionCount = (lessons: readonly QuestionSet[]): number =>
  lessons.reduce((sum, lesson) => sum + lesson.quizItems.length, 0)

const tracksTopic = (id: string, title: string, tracks: readonly Track[]): QuizTopic => {
  const lessons = questionSets(tracks)
  const count = questionCount(lessons)
  const hasRounds = count > QUESTIONS_PER_ROUND
  const about = hasRounds
    ? `A round of ${QUESTIONS_PER_ROUND} out of ${count} questions shows where you stand. What you missed or have not seen comes first.\n\nFor every question:\nnetsplit quiz ${id} --all`
    : `${formatCount(count, 'question')}. You can stop at any time and continue later.`
  return { id, title, about, lessons, generatedKinds: [], hasRounds }
}

/**
 * The topics in the quiz menu: generated questions (all kinds mixed, then each kind), each track, and the whole course.
 */
export const quizTopics = (course: CourseIndex): readonly QuizTopic[] => [
  {
    id: 'runs',
    title: 'Endless fresh runs',
    about: 'Six kinds of question in turn. Each is about a newly simulated run, and the checkers decide the answer.',
    lessons: [],
    generatedKinds: GENERATED_KINDS.map(({ name }) => name),
  },
  ...GENERATED_KINDS.map(
    ({ name, title, about }): QuizTopic => ({
      id: `runs/${name}`,
      title,
      about,
      lessons: [],
      generatedKinds: [name],
    }),
  ),
  ...course.tracks.map(track => tracksTopic(track.id, track.title, [track])),
  tracksTopic('everything', 'Everything', course.tracks),
]

/** The quiz at the end of a route. */
export const routeTopic = ({ id, title, about, questions }: Route, course: CourseIndex): QuizTopic => ({
  id,
  title,
  about,
  lessons: questionSets(course.tracks).flatMap(set => {
    const quizItems = questions.flatMap(({ lesson, item }) => (lesson === set.id ? item : []))
    return quizItems.length === 0 ? [] : { ...set, quizItems }
  }),
  generatedKinds: [],
})

/** Finds a quiz topic by its id. The id of a route or a lesson also counts as a topic. */
export const findTopic = (course: CourseIndex, id: string): QuizTopic | undefined =>
  quizTopics(course).find(topic => topic.id === id) ??
  course.routes.filter(route => route.id === id).map(route => routeTopic(route, course))[0] ??
  allLessons(course)
    .filter(lesson => lesson.id === id)
    .map(lesson => ({ id, title: lesson.title, about: lesson.about, lessons: [lesson], generatedKinds: [] }))[0]

/** All ids that `findTopic` knows. */
export const topicIds = (course: CourseIndex): readonly string[] => [
  ...quizTopics(course).map(topic => topic.id),
  ...course.routes.map(route => route.id),
  ...allLessons(course).map(lesson => lesson.id),
]

/**
 * How well the learner knows a question, by their latest answer: 0 wrong although sure, 1 never answered, 2 wrong, 3
 * right but guessed, 4 right.
 */
const masteryOf = (progress: Progress, lesson: string, item: string): number => {
  const answer = lessonProgress(progress, lesson).answers.get(item)
  if (answer === undefined) return 1
  if (answer.right) return answer.certainty === GUESS ? 3 : 4
  return answer.certainty === SURE ? 0 : 2
}

/** A lesson's questions, the least known first. Ties are in a shuffled order that is seeded by the lesson's id. */
const questionsByMastery = (lesson: QuestionSet, progress: Progress): readonly QuestionSource[] =>
  shuffle(lesson.quizItems, lesson.id)
    .map(item => ({ item, mastery: masteryOf(progress, lesson.id, item) }))
    .sort((a, b) => a.mastery - b.mastery)
    .map(({ item }) => ({ kind: 'lesson', lesson: lesson.id, item }))

/**
 * The written questions of a topic that are not in `done`, in the order in which to ask them. Within a lesson the least
 * known come first. Each lesson's questions are spread evenly, so that a learner who stops early has seen some from
 * every lesson.
 */
export const remainingTopicQuestions = (
  topic: QuizTopic,
  progress: Progress,
  done: readonly QuestionSource[] = [],
): readonly QuestionSource[] =>
  topic.lessons
    .flatMap(lesson => {
      const all = questionsByMastery(lesson, progress)
      const remaining = all.filter(source => !done.some(answered => isDeepStrictEqual(answered, source)))
      return remaining.map((source, at) => ({ source, sortKey: (all.length - remaining.length + at) / all.length }))
    })
    .sort((a, b) => a.sortKey - b.sortKey)
    .map(({ source }) => source)

/** The id that stands in for a lesson's id when answers to generated questions of this kind are saved. */
export const generatedLessonId = (kind: GeneratedKind): string => `runs/${kind}`

/**
 * The generated question at index `at` of a quiz; undefined if the topic has only written questions. The topic's kinds
 * take turns, and the seed is one more than the number of questions of that kind that the learner has answered, so it
 * is new to them.
 */
export const generatedQuestionAt = (topic: QuizTopic, at: number, progress: Progress): QuestionSource | undefined => {
  const generatedKind = topic.generatedKinds[at % Math.max(1, topic.generatedKinds.length)]
  if (generatedKind === undefined) return undefined
  const { answers } = lessonProgress(progress, generatedLessonId(generatedKind))
  return { kind: 'run', generatedKind, seed: answers.size + 1 }
}

import type { ExerciseSummary } from '../exercises/exercise.ts'
import type { CourseFile } from '../loading/course-file.ts'
import type { Misconceptions } from '../quiz/misconceptions.ts'
import type { BrokenRoute, Route } from '../route/route.ts'

/** A page that learners may skip. The end of its lesson offers it as "going deeper". */
export interface OptionalPage {
  readonly id: string
  readonly title: string
  /** The page's position among all pages of its lesson, from 1. */
  readonly position: number
  /** Whether the page answers a prediction, in which case its title would give the answer away. */
  readonly isAnswer: boolean
}

/** The lesson page that covers the material of a quiz question. */
export interface TeachingPage {
  readonly lesson: string
  readonly id: string
  readonly title: string
  /** The page's position in its lesson, from 1. */
  readonly position: number
}

/** By question id, the page that covers the question's material. */
export type TeachingPages = { readonly [item: string]: TeachingPage }

export interface LessonSummary {
  /** `track/lesson`, for example `cap/cp-or-ap`. */
  readonly id: string
  readonly track: string
  readonly title: string
  readonly minutes: number
  /** The number of pages that are not optional. */
  readonly pages: number
  readonly optionalPages: readonly OptionalPage[]
  /**
   * Set only if some of the lesson's pages may be hidden (`Lesson.isRenumbered`). Holds the positions, from 1, that the
   * visible pages have in the full lesson. With `[1, 4, 5]`, the learner's page 2 is really page 4.
   */
  readonly positions?: readonly number[]
  /** A one-sentence summary, shown beside the list. */
  readonly about: string
  /** What the learner can do or knows afterwards. */
  readonly teaches: readonly string[]
  /** The ids of the lab's goals. */
  readonly goals: readonly string[]
  readonly hasPuzzle: boolean
  /** The ids of the quiz questions. */
  readonly quizItems: readonly string[]
  /** The ids of the lab's predictions. */
  readonly predictions: readonly string[]
  /** The ids of the lab's claims: statements in the lesson that are verified by simulation. */
  readonly claims: readonly string[]
  readonly taughtOn?: TeachingPages | undefined
}

/** A group of lessons on one subject, such as `cap`, in their order. */
export interface Track {
  readonly id: string
  readonly title: string
  readonly about?: string | undefined
  /**
   * The ids of the questions in the track's own `quiz.yaml`, which belong to no lesson. Their answers are saved under
   * the track's id.
   */
  readonly quizItems?: readonly string[]
  /**
   * Those of `quizItems` that describe a failure and ask which lesson's subject explains it. The right option is that
   * lesson's title.
   */
  readonly whichLessonQuestions?: readonly string[]
  /** The page that covers the material of each of `quizItems`. */
  readonly taughtOn?: TeachingPages
  readonly lessons: readonly LessonSummary[]
}

/** A showcase run, identified by a lesson and the goal whose solution it plays. */
export type GalleryEntry = CourseFile['gallery'][number]

/** The index of the whole course, which is loaded at start-up. */
export interface CourseIndex {
  /**
   * Whether the course has been narrowed to the lessons and exercises that a workshop plan selects. The Enter key then
   * leads through them in order.
   */
  readonly isWorkshopSelection?: boolean
  readonly tracks: readonly Track[]
  readonly routes: readonly Route[]
  /** Routes with errors. They are left out of `routes`, so that the rest of the course remains usable. */
  readonly brokenRoutes?: readonly BrokenRoute[]
  readonly exercises: readonly ExerciseSummary[]
  readonly gallery: readonly GalleryEntry[]
  readonly misconceptions: Misconceptions
}

export const allLessons = (course: Pick<CourseIndex, 'tracks'>): readonly LessonSummary[] =>
  course.tracks.flatMap(track => track.lessons)

/**
 * The questions of one lesson, or those of a track's own `quiz.yaml`. Both have the same shape, so that quizzes can
 * treat them alike.
 */
export type QuestionSet = Pick<LessonSummary, 'id' | 'title' | 'quizItems' | 'predictions' | 'taughtOn'>

/**
 * All questions of these tracks. Each track yields the set from its own `quiz.yaml`, which may be empty, and then one
 * set per lesson.
 */
export const questionSets = (tracks: readonly Track[]): readonly QuestionSet[] =>
  tracks.flatMap(({ id, lessons, quizItems = [], taughtOn }) => [
    { id, title: 'Mixed questions', quizItems, predictions: [], taughtOn },
    ...lessons,
  ])

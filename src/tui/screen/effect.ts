import type { GalleryEntry, LessonSummary, Track } from '../../course/catalogue/course.ts'
import type { Progress } from '../../course/learner/progress.ts'
import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { QuestionSource } from '../../course/quiz/quiz-topic.ts'
import type { JudgingSetup } from '../../exercise/judging-setup.ts'
import type { ExerciseScenario } from '../../exercise/run/scenario.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Settings } from '../../progress/settings.ts'
import type { ShareFormat } from '../share/share-run.ts'

/** A side effect that `update` asks the runtime to perform. Each is answered by a message, except for quitting. */
export type AppEffect =
  | { readonly type: 'record'; readonly events: readonly NewProgressEvent[] }
  | { readonly type: 'save-settings'; readonly settings: Settings }
  | {
      readonly type: 'open-lesson'
      readonly id: string
      /** Whether to show the lesson (default true). If false, it is only loaded, for the preview on the home screen. */
      readonly shouldShow?: boolean
      /** The number of the page to open, counting from 1 (default: where the learner left off). */
      readonly page?: number | undefined
      /** Opens only the pages that the route `route.id` takes from the lesson, at the page with the id `route.page`. */
      readonly route?: { readonly id: string; readonly page: string }
    }
  | { readonly type: 'open-lab'; readonly name: string }
  | { readonly type: 'open-glossary' }
  | { readonly type: 'open-atlas' }
  /** Loads a question from its lesson, or generates it by simulating a run. */
  | { readonly type: 'load-question'; readonly source: QuestionSource }
  /** Computes the review schedule. If `startsReview` is true, the review then starts. */
  | { readonly type: 'schedule-review'; readonly progress: Progress; readonly startsReview: boolean }
  /**
   * Loads the recap of a track: the questions that the learner first answered wrongly. `next` is the lesson that
   * follows the recap.
   */
  | {
      readonly type: 'load-track-recap'
      readonly track: Track
      readonly progress: Progress
      readonly next: LessonSummary | null
    }
  /** Puts a text on the clipboard. */
  | { readonly type: 'copy'; readonly text: string }
  /**
   * Exports the run with this run code, in this format. `views` is what the stage shows if the format is a screencast.
   */
  | {
      readonly type: 'share'
      readonly lab: Lab
      readonly code: string
      readonly format: ShareFormat
      readonly views: readonly ViewName[]
    }
  | { readonly type: 'open-gallery-run'; readonly entry: GalleryEntry }
  | ExerciseEffect
  | { readonly type: 'quit' }

export type ExerciseEffect =
  /**
   * `folder` is where the learner chose to open the exercise. `existingPath` is the path of their file there, if they
   * chose to continue it.
   */
  | { readonly type: 'open-exercise'; readonly id: string; readonly folder?: string; readonly existingPath?: string }
  | { readonly type: 'edit-exercise'; readonly assignment: JudgingSetup }
  | { readonly type: 'reset-exercise'; readonly assignment: JudgingSetup }
  /**
   * Runs this version (`text`) of the learner's file in one scenario, with tracing, so that the run can be replayed.
   */
  | {
      readonly type: 'replay-exercise'
      readonly assignment: JudgingSetup
      readonly text: string
      readonly scenario: ExerciseScenario
    }

import type { System } from '../../course/atlas/system.ts'
import type { CourseIndex, GalleryEntry, LessonSummary, Track } from '../../course/catalogue/course.ts'
import type { GlossaryEntry } from '../../course/catalogue/glossary.ts'
import type { Progress } from '../../course/learner/progress.ts'
import type { Happening } from '../../course/learner/progress-event.ts'
import type { Lesson } from '../../course/lesson/lesson.ts'
import type { ItemSource } from '../../course/quiz/quiz-topic.ts'
import type { Scheduled } from '../../course/review/due.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { RunChoice } from '../../lab/run/run-state.ts'
import type { LabRuns } from '../../lab/sweep/lab-runs.ts'
import type { Settings } from '../../progress/settings.ts'
import type { FiledItem } from '../quiz/filed-items.ts'
import type { NearestSoFar } from '../sandbox/nearest.ts'
import type { ShareFormat } from '../share/share-run.ts'
import type { Size } from './layout.ts'
import type { LabEntry, Model, Shown } from './model.ts'

/** Everything that can happen to the program. */
export type Message =
  | { readonly type: 'key'; readonly id: string; readonly text?: string }
  | { readonly type: 'paste'; readonly text: string }
  /** On this cell of the screen. */
  | { readonly type: 'click'; readonly column: number; readonly row: number }
  | { readonly type: 'resize'; readonly size: Size }
  /** Real time went by while something plays, milliseconds. */
  | { readonly type: 'tick'; readonly elapsedMs: number }
  /** The cursor of a menu stands on this entry. */
  | { readonly type: 'highlighted'; readonly value: string }
  | { readonly type: 'chosen'; readonly value: string }
  /** What was to be recorded is on disk, or `notice` says why not. */
  | {
      readonly type: 'recorded'
      readonly happenings: readonly Happening[]
      readonly progress: Progress
      readonly notice: string | null
    }
  /** `shows`: it was asked for; otherwise home shows where it was left. `page` counts from 1. */
  | {
      readonly type: 'lesson-opened'
      readonly lesson: Lesson
      readonly lab: Lab
      readonly shows: boolean
      readonly page?: number | undefined
    }
  /** `atUs`: the moment at which it opens; otherwise at its beginning. */
  | {
      readonly type: 'lab-opened'
      readonly lab: Lab
      readonly run: RunChoice
      readonly atUs?: number | null
      readonly notice?: string | null
    }
  | { readonly type: 'atlas-opened'; readonly atlas: readonly System[] }
  | { readonly type: 'glossary-opened'; readonly entries: readonly GlossaryEntry[] }
  /** A question of a quiz outside the lessons is there. */
  | { readonly type: 'question-posed'; readonly source: ItemSource; readonly item: FiledItem }
  | { readonly type: 'review-scheduled'; readonly schedule: readonly Scheduled[]; readonly starts: boolean }
  | { readonly type: 'looked-back'; readonly screen: Shown<'look-back'> }
  /** Somebody has changed the files of the course. `lessons` are those that have been opened, as they are now. */
  | {
      readonly type: 'course-changed'
      readonly course: CourseIndex
      readonly labs: readonly LabEntry[]
      readonly lessons: readonly { readonly lesson: Lesson; readonly lab: Lab }[]
    }
  /** More runs of a sweep are made; these are all so far. */
  | { readonly type: 'swept'; readonly runs: LabRuns }
  /** The search for the nearest run with a finding is so far. */
  | { readonly type: 'nearer'; readonly soFar: NearestSoFar }
  /** The sentence says where the run was saved, or why it was not. */
  | { readonly type: 'shared'; readonly sentence: string }
  | { readonly type: 'gallery-run-opened'; readonly entry: GalleryEntry; readonly lab: Lab; readonly run: RunChoice }
  | { readonly type: 'failed'; readonly sentence: string }

export type Of<Type extends Message['type']> = Extract<Message, { readonly type: Type }>

/** The program after a message, and what is to be done at the edge. */
export type Updated = readonly [Model, readonly Effect[]]

/** What `update` wants done at the edge. Each is answered by a message, except for quitting and copying. */
export type Effect =
  | { readonly type: 'record'; readonly happenings: readonly Happening[] }
  | { readonly type: 'keep-settings'; readonly settings: Settings }
  | { readonly type: 'open-lesson'; readonly id: string; readonly shows?: boolean; readonly page?: number | undefined }
  | { readonly type: 'open-lab'; readonly name: string }
  | { readonly type: 'open-glossary' }
  | { readonly type: 'open-atlas' }
  /** Looks a question up, or makes the run that it is about. */
  | { readonly type: 'pose-question'; readonly source: ItemSource }
  /** Works out when mistakes come back. `starts`: the review then begins. */
  | { readonly type: 'schedule-review'; readonly progress: Progress; readonly starts: boolean }
  /** Looks up what the learner first believed in the lessons of a track. */
  | {
      readonly type: 'look-back'
      readonly track: Track
      readonly progress: Progress
      readonly next: LessonSummary | null
    }
  /** Puts a text on the clipboard of the terminal. */
  | { readonly type: 'copy'; readonly text: string }
  /** Saves the run of this code in a file. */
  | { readonly type: 'share'; readonly lab: Lab; readonly code: string; readonly format: ShareFormat }
  | { readonly type: 'open-gallery-run'; readonly entry: GalleryEntry }
  | { readonly type: 'quit' }

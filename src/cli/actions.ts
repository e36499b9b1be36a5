import type { Slices } from '../check/slices.ts'
import type { System } from '../course/atlas/system.ts'
import type { LabRow } from '../course/labs/labs.ts'
import type { LessonStatus } from '../course/learner/progress.ts'
import type { CoursePart } from '../course/loading/check-course.ts'
import type { Course } from '../course/loading/load.ts'
import type { Trials } from '../lab/staleness/trials.ts'
import type { QuorumStore } from '../lab/staleness/wars.ts'
import type { LabRuns } from '../lab/sweep/lab-runs.ts'
import type { ShareFormat } from '../tui/share/share-run.ts'
import type { TutorStart } from '../tutor/tutor-start.ts'
import type { ExploreReport, ExploreRequest } from './explore-report.ts'
import type { RunReport } from './run-report.ts'

/** Options that every command takes. */
export interface GlobalOptions {
  readonly ascii: boolean
  readonly color: boolean
  /** Another folder of lessons; null for the course. */
  readonly lessons: string | null
  readonly verbose: boolean
}

export type { LabRow, TutorStart }

/** One row of `netsplit list --json`, a stable form: members are added, never changed. */
export interface LessonRow {
  readonly id: string
  readonly track: string
  readonly title: string
  readonly minutes: number
  /** How many of each the lesson has. */
  readonly goals: number
  readonly quizItems: number
  readonly predictions: number
  readonly claims: number
  readonly status: LessonStatus
  /** What the learner can do or knows afterwards. */
  readonly teaches: readonly string[]
}

export interface TrackRow {
  readonly id: string
  readonly title: string
  readonly lessons: readonly LessonRow[]
}

export type RunRequest =
  | { readonly kind: 'code'; readonly code: string }
  /** `settings` as in `policy=AP`, `commands` as in `p@500 w@1000`; null for the lab's own. */
  | {
      readonly kind: 'lab'
      readonly lab: string
      readonly seed: number | null
      readonly settings: string | null
      readonly commands: string | null
    }

/** Many runs while they are being made. */
export interface RunSweep {
  readonly lab: string
  /** Of the first run. */
  readonly seed: number
  /** What came of the runs so far, again and again until all are made. */
  readonly soFar: AsyncIterable<LabRuns>
}

/** How `netsplit run` prints: for people, for programs, the clients' history for `netsplit check`, or in a form to share. */
export const runFormats = ['text', 'story', 'json', 'history', 'svg', 'cast', 'mermaid', 'shiviz', 'summary'] as const
export type RunFormat = (typeof runFormats)[number]

/**
 * The work behind the commands, wired by the composition root. Each method may throw `UsageError`, or an error of the
 * layer that refuses (`ContentError`, `LabError`, `ScriptError`, `RunCodeError`), whose message is a sentence for the user.
 */
export interface Actions {
  /** Opens the screen; resolves when it was left. */
  openTutor(start: TutorStart): Promise<void>
  course(): Promise<Course>
  /** The course with the learner's progress. */
  tracks(): Promise<readonly TrackRow[]>
  /** What `netsplit quiz` can be about. */
  topics(): Promise<readonly string[]>
  atlas(): Promise<readonly System[]>
  labs(): Promise<readonly LabRow[]>
  run(request: RunRequest): Promise<RunReport>
  share(request: RunRequest, format: ShareFormat): Promise<string>
  gallery(): Promise<readonly { readonly id: string; readonly title: string; readonly code: string }[]>
  /** Searches the runs of a lab, in slices. */
  explore(request: ExploreRequest): Promise<Slices<ExploreReport>>
  /** Makes a run so many times, each with the next seed, until `stop` says so. */
  sweepRuns(request: RunRequest, count: number, stop: AbortSignal): Promise<RunSweep>
  /** Makes trials of a quorum store, and tells again and again what came of them so far. */
  sweepTrials(
    store: QuorumStore,
    choice: { readonly seed: number; readonly count: number },
    stop: AbortSignal,
  ): AsyncIterable<Trials>
  /** Writes a small lesson into a folder of lessons and gives its id. `name` may leave the track out. */
  newLesson(folder: string, name: string): Promise<string>
  /** What there is to check in a folder of lessons, or in that of one lesson. */
  partsToCheck(folder: string): Promise<readonly CoursePart[]>
}

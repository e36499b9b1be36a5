import type { System } from '../../course/atlas/system.ts'
import type { CourseIndex, LessonSummary, Track } from '../../course/catalogue/course.ts'
import type { GlossaryEntry } from '../../course/catalogue/glossary.ts'
import type { Progress } from '../../course/learner/progress.ts'
import type { Belief } from '../../course/review/beliefs.ts'
import type { Scheduled } from '../../course/review/due.ts'
import type { ManyRuns } from '../../lab/sweep/lab-runs.ts'
import type { Settings } from '../../progress/settings.ts'
import type { AtlasScreen } from '../atlas/atlas-state.ts'
import type { IncidentState } from '../incident/incident-state.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import type { TopicQuiz } from '../quiz/topic-quiz.ts'
import type { NearestTask } from '../sandbox/nearest.ts'
import type { SandboxState } from '../sandbox/sandbox-state.ts'
import type { Theme } from '../theme.ts'
import type { Workshop } from '../workshop/workshop.ts'
import { type Front, isTooSmall, type Size } from './layout.ts'

/** A lab that can be opened in the sandbox. */
export interface LabEntry {
  readonly name: string
  readonly title: string
  readonly about: string
}

/** What is on the screen. `at` is the entry of a menu that the cursor stands on. */
export type Screen =
  /** `track` is the one whose lessons are listed. */
  | { readonly kind: 'home'; readonly at: string; readonly track: string | null }
  | { readonly kind: 'lesson'; readonly state: LessonState }
  | { readonly kind: 'sandbox'; readonly state: SandboxState }
  | { readonly kind: 'incident'; readonly state: IncidentState }
  | AtlasScreen
  | { readonly kind: 'go-to'; readonly typed: string }
  | { readonly kind: 'labs'; readonly at: string }
  | { readonly kind: 'gallery'; readonly at: string }
  | { readonly kind: 'topics'; readonly at: string }
  | { readonly kind: 'quiz'; readonly state: TopicQuiz }
  /** The end of a track. `shown` is the number of the belief on the stage, `next` the lesson that enter opens. */
  | {
      readonly kind: 'look-back'
      readonly track: Track
      readonly beliefs: readonly Belief[]
      readonly shown: number
      readonly next: LessonSummary | null
    }
  | { readonly kind: 'glossary'; readonly at: string }
  | { readonly kind: 'search'; readonly query: string; readonly at: string }
  /** Everything that can be done on the screen below, behind `?`. `reads` is a text of the page that was opened from here. */
  | { readonly kind: 'more'; readonly at: string; readonly reads: 'about' | 'sources' | null }

/** The whole state of the program on the screen. */
export interface Model {
  /** The wall clock when the latest message came, in milliseconds since 1970. */
  readonly nowMs: number
  readonly size: Size
  readonly theme: Theme
  readonly course: CourseIndex
  readonly labs: readonly LabEntry[]
  readonly glossary: readonly GlossaryEntry[]
  /** The real systems. Empty until a screen needs them. */
  readonly atlas: readonly System[]
  readonly progress: Progress
  /** When mistakes come back. It is worked out after the first picture, and after every answer. */
  readonly schedule: readonly Scheduled[]
  readonly settings: Settings
  /** What is shown last, the screens to go back to before it. Never empty. */
  readonly screens: readonly [Screen, ...Screen[]]
  /** The lesson where the learner left off; home shows its stage. Null until it is loaded. */
  readonly left: LessonState | null
  /** Sandboxes that were left: each goes on where it stood. */
  readonly sandboxes: { readonly [name: string]: SandboxState }
  /** Incidents that were left, by their id. */
  readonly leftIncidents?: { readonly [id: string]: IncidentState }
  readonly front: Front
  readonly workshop: Workshop
  /** The code of a run that was copied; it covers the screen until the next key. */
  readonly code: string | null
  /** A sentence above the keys; it stays until the next key. */
  readonly notice: string | null
}

export type Shown<Kind extends Screen['kind']> = Extract<Screen, { readonly kind: Kind }>

export const HOME: Screen = { kind: 'home', at: 'continue', track: null }

export const startModel = (
  start: Omit<
    Model,
    'screens' | 'left' | 'sandboxes' | 'glossary' | 'atlas' | 'code' | 'front' | 'schedule' | 'workshop'
  >,
): Model => ({
  ...start,
  glossary: [],
  atlas: [],
  schedule: [],
  left: null,
  sandboxes: {},
  code: null,
  front: 'words',
  workshop: { role: 'alone', sign: null, codes: [], typed: '', votedAtMs: 0 },
  screens: [HOME],
})

/** The screen that is shown. */
export const shownScreen = (model: Model): Screen => model.screens.at(-1) ?? model.screens[0]

/** Another screen in place of the one that is shown. */
export const withShown = (model: Model, screen: Screen): Model => {
  const [first, ...others] = model.screens
  return { ...model, screens: others.length === 0 ? [screen] : [first, ...others.slice(0, -1), screen] }
}

/** A screen on top of the others. One of its kind is enough: an older one goes, so the way home is never long. */
export const opened = (model: Model, screen: Screen): Model => {
  const [home, ...others] = model.screens
  return { ...model, screens: [home, ...others.filter(({ kind }) => kind !== screen.kind), screen] }
}

/** Back to the screen before; home stays. */
export const closed = (model: Model): Model => {
  const [home, ...others] = model.screens
  return { ...model, screens: [home, ...others.slice(0, -1)] }
}

/** The runs that are to be made now, also while another screen lies on top. */
export const sweepTask = (model: Model): ManyRuns | null => {
  const sandbox = model.screens.find(screen => screen.kind === 'sandbox')
  return sandbox?.state.sweep?.task ?? null
}

/** The finding that is to be looked for now. */
export const nearestTask = (model: Model): NearestTask | null => {
  const sandbox = model.screens.find(screen => screen.kind === 'sandbox')
  return sandbox?.state.nearest?.task ?? null
}

/** Whether time has to flow: something on the screen plays. */
export const isPlaying = (model: Model): boolean => {
  const screen = shownScreen(model)
  if (isTooSmall(model.size) || model.code !== null || model.workshop.sign !== null) return false
  if (screen.kind === 'incident') return screen.state.shownMs < screen.state.outage.nowMs
  return (screen.kind === 'lesson' || screen.kind === 'sandbox') && screen.state.running.playing
}

import type { GalleryEntry } from '../../course/catalogue/course.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import { type CommandChoice, type MapSelection, possibleCommands } from '../../lab/session/possible-commands.ts'
import { isBackgroundTraffic } from '../../lab/story/background-traffic.ts'
import { keyActionOf } from '../keymap.ts'
import {
  advanceWithoutStopping,
  createRunningLab,
  type DrawableLab,
  playLab,
  type RunningLab,
  stopLab,
  tickLab,
  withSession,
} from '../stage/running-lab.ts'
import type { StageMode } from '../stage/tab-cycle.ts'
import type { FindingSearchMode } from './finding-search.ts'
import type { SweepMode } from './sweep.ts'

/**
 * Describes a demo: a ready-made run that plays by itself in the sandbox. Demos come from the atlas, and from the
 * gallery of classic failures (`netsplit gallery`).
 */
export interface SandboxDemo {
  readonly title: string
  readonly about: string
  /** What the learner can do after watching the demo. */
  readonly hint: string
  /**
   * The id of the goal at which playback stops. Without a goal, the demo plays at least until its scripted key presses
   * have run all their commands.
   */
  readonly goal?: string
}

/**
 * What receives the keys: the run, selection by letter (each item is labelled with a letter to press), a sweep (the run
 * repeated with many seeds), or the search for a finding.
 */
export type SandboxMode = { readonly kind: 'run' } | { readonly kind: 'letters' } | SweepMode | FindingSearchMode

/** The sandbox's normal mode, in which keys act on the run. */
export const RUN_MODE: SandboxMode = { kind: 'run' }

/** The state of the sandbox: a lab without a lesson, in which any fault can be injected. */
export interface SandboxState {
  /** The lab's name, under which the sandbox is kept when the learner leaves it. */
  readonly name: string
  readonly running: RunningLab
  /** The selected node, message or link. The prose pane lists the commands that can be applied to it. */
  readonly selection: MapSelection | null
  /** Which page of a long command list is shown, counting from 0. */
  readonly menuPage: number
  readonly mode: SandboxMode
  /** Set while the stage shows the run without one of its commands: that command's index, and the original run. */
  readonly leftOut: { readonly index: number; readonly original: RunningLab } | null
  /**
   * Whether the story is filtered by happened-before: it shows only the line at the current moment, the lines that
   * precede it causally, and those that follow from it.
   */
  readonly showsCauses: boolean
  /** The view selected with `tab`. */
  readonly view: StageMode
  /**
   * The learner's earlier runs, the latest last. A run is put here when the search for a finding replaces it, and undo
   * restores it.
   */
  readonly replacedRuns: readonly RunningLab[]
  /** Set if the sandbox opened with a ready-made run from `netsplit gallery` or the atlas. */
  readonly demo?: SandboxDemo
}

const advanceToTime = (running: RunningLab, atUs: number | null): RunningLab =>
  atUs === null ? running : withSession(running, running.session.advanceTo(atUs))

/** Opens a sandbox at the start of the run or, if `atUs` is given, at that simulated time. */
export const openSandbox = (lab: Lab, run: RunInputs, atUs: number | null = null): SandboxState => ({
  name: lab.id,
  // `run` may come from somebody's run code. With an empty `script` (the commands that a restart schedules again), a
  // restart gives the plain lab instead of repeating their commands.
  running: { ...advanceToTime(createRunningLab(lab, run), atUs), script: [] },
  selection: null,
  menuPage: 0,
  mode: RUN_MODE,
  leftOut: null,
  showsCauses: false,
  view: 'page',
  replacedRuns: [],
})

/** Opens a sandbox with a ready-made run, which starts playing at once. */
export const openDemo = (demo: SandboxDemo, lab: Lab, run: RunInputs): SandboxState => {
  const state = openSandbox(lab, run)
  return { ...state, demo, running: playLab(state.running) }
}

/** How many commands of the pressed lab keys are still waiting to run. One key can schedule several in sequence. */
export const countPendingKeyCommands = ({ session }: RunningLab): number =>
  session.commandLog.filter(({ isScheduledByKeyPress, state }) => isScheduledByKeyPress && state === 'waiting').length

/**
 * Opens one of the classic failures that `netsplit gallery` lists. Its commands become the `script`, which a restart
 * schedules again, so that `!` replays the same run.
 */
export const openFromGallery = (entry: GalleryEntry, lab: Lab, run: RunInputs): SandboxState => {
  const hint = `Press ! to start again. The lesson ${entry.lesson} explains this run.`
  const state = openDemo({ ...entry, hint }, lab, run)
  return { ...state, running: { ...state.running, script: run.commands ?? [] } }
}

/**
 * Advances the sandbox's playback by `elapsedMs` of real time.
 *
 * Playback normally speeds up as `watchedMs` grows, and stops when there is nothing more to see. A demo is treated
 * differently:
 *
 * - With a goal, it plays at normal speed and stops at the goal, unless the learner has given a command (`canUndo`).
 * - Without a goal, it neither speeds up nor stops until its scripted key presses have run all their commands.
 */
export const tickSandbox = (state: SandboxState, elapsedMs: number): SandboxState => {
  const { demo, running: before } = state
  const running = tickLab(before, elapsedMs)
  if (demo === undefined || !before.playing) return { ...state, running }
  const { goal } = demo
  if (goal === undefined) {
    if (countPendingKeyCommands(running) === 0 || running.session.ended) return { ...state, running }
    return {
      ...state,
      running: { ...(running.playing ? running : advanceWithoutStopping(before, elapsedMs)), watchedMs: 0 },
    }
  }
  if (!running.playing || before.session.canUndo || goal in before.session.goals) return { ...state, running }
  return { ...state, running: goal in running.session.goals ? stopLab(running) : { ...running, watchedMs: 0 } }
}

/** Shows the result of a search for a finding in a fresh sandbox, and keeps the previous run for undo. */
export const showFoundRun = ({ running, leftOut, replacedRuns }: SandboxState, run: RunInputs): SandboxState => ({
  ...openSandbox(running.session.lab, run),
  replacedRuns: [...replacedRuns, leftOut?.original ?? running],
})

/**
 * Everything that can be selected: servers, clients, messages in flight and links. Background messages such as
 * heartbeats count only while they are shown.
 */
export const selectableItems = ({ session, showsBackgroundTraffic }: DrawableLab): readonly MapSelection[] => {
  const { servers, clients, messagesInFlight } = session
  return [
    ...[...servers, ...clients].map((node): MapSelection => ({ type: 'node', node })),
    ...messagesInFlight
      .filter(({ message }) => showsBackgroundTraffic || !isBackgroundTraffic(message.info))
      .map(({ message }): MapSelection => ({ type: 'message', message: message.id })),
    ...servers.flatMap((from, index) =>
      servers.slice(index + 1).map((to): MapSelection => ({ type: 'link', from, to })),
    ),
  ]
}

/**
 * The letters that label machines, messages and links on the map for selection. Letters that are global shortcuts are
 * left out, so that `q` still quits.
 */
const SELECTION_LETTERS = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'].filter(
  letter => keyActionOf(letter, ['everywhere']) === undefined,
)

/** Assigns a letter to each selectable item, as far as the letters last. */
export const selectionsByLetter = (running: DrawableLab): ReadonlyMap<string, MapSelection> =>
  new Map(
    selectableItems(running).flatMap((selection, index) =>
      SELECTION_LETTERS[index] === undefined ? [] : [[SELECTION_LETTERS[index], selection]],
    ),
  )

export const isSameSelection = (a: MapSelection, b: MapSelection | null): boolean =>
  JSON.stringify(a) === JSON.stringify(b)

/** One for each of the digits 1 to 9. */
export const CHOICES_PER_PAGE = 9

/**
 * The current page of the commands for the selection, and the number of pages. A digit runs a command, and `0` shows
 * the next page.
 */
export const selectionChoices = ({
  running,
  selection,
  menuPage,
}: SandboxState): { choices: readonly CommandChoice[]; pageCount: number } => {
  const all = selection === null ? [] : possibleCommands(running.session, selection)
  const pageCount = Math.ceil(all.length / CHOICES_PER_PAGE)
  const from = pageCount === 0 ? 0 : (menuPage % pageCount) * CHOICES_PER_PAGE
  return { choices: all.slice(from, from + CHOICES_PER_PAGE), pageCount }
}

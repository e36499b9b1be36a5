import type { Exercise } from '../../course/exercises/exercise.ts'
import type { Replay } from '../../exercise/judge/verdict.ts'
import { type Line, line, plainText, truncateLine } from '../line.ts'
import type { ScreenContext } from '../screen/context.ts'
import { type Layout, layoutOf, type Pane } from '../screen/layout.ts'
import { drawMap } from '../stage/map.ts'
import { mapPanel } from '../stage/map-panel.ts'
import type { MapView } from '../stage/map-view.ts'
import type { Panel } from '../stage/panel.ts'
import { cardTextWidth, layOutMap } from '../stage/place-cards.ts'
import type { Playback } from '../stage/playback.ts'
import { drawStack, stackHeightRange } from '../stage/stack.ts'
import type { Theme } from '../theme.ts'
import { codePanel } from './code-panel.ts'
import { type ExerciseState, isTextView } from './exercise-state.ts'
import { inspectedListPanel } from './list-panel.ts'
import { latestVisibleStep, type ReplayCursor } from './replay-cursor.ts'
import { replayStoryPanel } from './replay-story.ts'
import { lanesOfReplay, mapOfReplay } from './replay-views.ts'
import { hasStateToShow, machineStatePanel } from './state-panel.ts'

const MIN_STORY_ROWS = 4
/**
 * From this stage height upwards, two panels of the cluster's state (see `StatePanelKind`) fit above the story and the
 * code.
 */
const MIN_ROWS_FOR_TWO_STATE_PANELS = 30

/**
 * Draws the map, truncating text that is too wide for its card. `drawMap` would omit such a line, but learners should
 * see at least the start of the text that their code puts on a card.
 */
const drawMapWithTruncatedCards = (view: MapView, width: number, height: number, theme: Theme): Line[] => {
  const boxes = layOutMap(view, { width, height }).cards
  const cards = view.cards.map(card => ({
    ...card,
    lines: card.lines.map(text => plainText(truncateLine(line(text), cardTextWidth(boxes.get(card.id)!), theme))),
  }))
  return drawMap({ ...view, cards }, width, height, theme)
}

/**
 * The map panel. Its height does not stretch, and is at most half the stage. It has a lower priority than the story and
 * the code, so it is dropped if a long line of code needs the room.
 */
const replayMap = (view: MapView, { rows }: Layout, isRoomy: boolean): Panel => {
  const countLevels = (items: MapView['cards' | 'clients']): number => new Set(items.map(({ spot }) => spot.y)).size
  // A level is a distinct vertical position on the map. Each level of server cards takes three rows, and clients on
  // several levels need a taller map.
  const needed = Math.max(5, 3 * countLevels(view.cards) + 1, countLevels(view.clients) > 1 ? 7 : 0)
  const height = Math.min(isRoomy ? needed + 4 : needed, Math.ceil(rows / 2))
  return {
    ...mapPanel(view, height),
    allocationOrder: 1,
    heightRange: () => ({ min: height, max: height }),
    draw: (width, _, theme) => drawMapWithTruncatedCards(view, width, height, theme),
  }
}

/**
 * The kinds of panel that show the cluster's state above the story:
 * - `map`: the machines and the messages between them
 * - `variables`: each machine's variables and disk
 * - `list`: one list variable, such as a log, compared across the machines. `Exercise.panel` says which variable.
 */
type StatePanelKind = 'list' | 'map' | 'variables'

/**
 * Arranges the map, variables and list panels into the groups that `tab` cycles through. One group is shown at a time.
 * It has one panel on a small stage, and two on a large one. A replay without variables or disk contents has only the
 * map.
 */
const statePanelGroupsOf = (
  { panel }: Exercise,
  replay: Replay,
  { rows }: Layout,
): readonly (readonly StatePanelKind[])[] => {
  if (!hasStateToShow(replay)) return [['map']]
  const others: readonly StatePanelKind[] = ['variables', 'map']
  if (rows >= MIN_ROWS_FOR_TWO_STATE_PANELS)
    return panel ? others.map(other => ['list', other]) : [['map', 'variables']]
  return (panel ? (['list', ...others] as const) : others).map(kind => [kind])
}

const RUN_VIEWS = ['run', 'run-2', 'run-3'] as const

const viewIndexOf = ({ view }: ExerciseState, count: number): number =>
  Math.max(0, Math.min(count - 1, RUN_VIEWS.indexOf(view as (typeof RUN_VIEWS)[number])))

/**
 * Where the next press of `tab` leads: the view, its footer label and the pane to focus. `tab` cycles through the
 * panels above the story (map, variables and so on), and then the space-time diagram. Null if no run is shown.
 */
export const nextExerciseTabDestination = (
  state: ExerciseState,
  { size, focus }: Pick<ScreenContext, 'size' | 'focus'>,
) => {
  if (state.playback === null || isTextView(state)) return null
  const { exercise } = state.judgingSetup
  const layout = layoutOf(size)
  const groups = statePanelGroupsOf(exercise, state.playback.replay, layout)
  const stop = (view: ExerciseState['view'], label: string, side: Pane = 'stage') => ({ view, label, focus: side })
  const stopAt = (index: number, kind: StatePanelKind | undefined) =>
    stop(RUN_VIEWS[index]!, kind === 'list' ? exercise.panel!.title : `${kind}`)
  if (!layout.isSideBySide && focus === 'prose') return stop('run', 'picture')
  if (state.view === 'timeline') return layout.isSideBySide ? stopAt(0, groups[0]?.[0]) : stop('run', 'words', 'prose')
  const next = viewIndexOf(state, groups.length) + 1
  return next < groups.length ? stopAt(next, groups[next]?.at(-1)) : stop('timeline', 'timeline')
}

/** The panels of a run, from the top: the cluster's state, the story, and the code that ran most recently. */
const runPanels = (state: ExerciseState, playback: Playback<ReplayCursor>, layout: Layout, theme: Theme): Panel[] => {
  const { exercise } = state.judgingSetup
  const { rows, stageColumns: width, isWide } = layout
  const groups = statePanelGroupsOf(exercise, playback.replay, layout)
  // While the run is playing, a screen reader gets only the map and the story. The variables and the code are added
  // once the run stops.
  const isMapOnly = theme.screenReader && playback.playing
  const visible: readonly StatePanelKind[] = isMapOnly ? ['map'] : groups[viewIndexOf(state, groups.length)]!
  const statePanels = visible.map((kind): Panel => {
    if (kind === 'map') return replayMap(mapOfReplay(exercise, playback), layout, isWide && visible.length === 1)
    if (kind === 'list') return { ...inspectedListPanel(exercise, exercise.panel!, playback), allocationOrder: 1 }
    return { ...machineStatePanel(exercise, playback, Math.min(10, Math.floor(0.45 * rows))), allocationOrder: 1 }
  })
  const rowsForStoryAndCode = rows - stackHeightRange(statePanels, width).min
  const lineNumber = isMapOnly ? null : latestVisibleStep(playback, step => step.line !== null)?.line
  const codeRows = { default: isWide ? 7 : 3, max: rows - MIN_STORY_ROWS }
  const code = lineNumber ? [codePanel(state.attempt.text, lineNumber, codeRows, theme)] : []
  // A long story may take every row that is not reserved for the code. The code always keeps enough rows for its
  // current line. A large screen (`isWide`) reserves at least three rows of code, plus a blank row between every two
  // panels.
  const maxStoryRows =
    rowsForStoryAndCode - Math.max(isWide ? 3 + statePanels.length + 1 : 1, stackHeightRange(code, width).min)
  return [...statePanels, replayStoryPanel(state, playback, null, { min: MIN_STORY_ROWS, max: maxStoryRows }), ...code]
}

const panelsOf = (state: ExerciseState, layout: Layout, theme: Theme): readonly Panel[] => {
  const {
    judgingSetup: { exercise, file },
    attempt: { text, verdict },
    playback,
  } = state
  if (playback === null) {
    const { codeError } = verdict
    return codeError?.line && codeError.file === file
      ? [codePanel(text, codeError.line, { default: 9, max: layout.rows }, theme)]
      : []
  }
  if (state.view !== 'timeline') return runPanels(state, playback, layout, theme)
  const rows = { min: MIN_STORY_ROWS, max: MIN_STORY_ROWS }
  return [replayStoryPanel(state, playback, lanesOfReplay(exercise, playback.replay), rows)]
}

/**
 * Draws the stage of an exercise, which normally shows the replay. If there is no replay, it shows the code around an
 * error in the learner's file. If there is no such error either, it is empty.
 */
export const drawExerciseStage = (state: ExerciseState, { size, theme }: ScreenContext): Line[] => {
  const layout = layoutOf(size)
  const width = state.view === 'timeline' && state.playback !== null ? size.columns - 2 : layout.stageColumns
  return drawStack(panelsOf(state, layout, theme), width, layout.rows, theme)
}

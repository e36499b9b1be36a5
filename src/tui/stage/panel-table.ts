import type { ViewName } from '../../course/lesson/page.ts'
import { chosenViewNames } from '../../course/lesson/view-choice.ts'
import { lookup } from '../../kernel/lookup.ts'
import { formatUsAsSeconds } from '../../kernel/time.ts'
import type { PanelViewpoint } from '../../lab/panels/source.ts'
import type { Layout } from '../screen/layout.ts'
import { barsOfRun, barsPanel } from './bars.ts'
import { minLanesWidth } from './lanes.ts'
import { lanesOfRun, spaceTimeViewOfRun } from './lanes-of-run.ts'
import { type MapMarks, mapOfRun } from './map-of-run.ts'
import { mapPanel } from './map-panel.ts'
import type { MapView } from './map-view.ts'
import type { Panel } from './panel.ts'
import { picturePanel } from './picture-panel.ts'
import type { VisibleLab } from './running-lab.ts'
import { spaceTimePanel } from './space-time-diagram.ts'
import { storyPanel } from './story-panel.ts'
import type { StoryView } from './story-rows.ts'
import { tradeoffOfRun, tradeoffPanel } from './tradeoff.ts'
import { isMainPanel, type PanelName, requestedPanels, requiredPanels, showsRun } from './wanted-panels.ts'

/** What the stage's panels are built from: a run, and how a screen wants it shown. */
export interface StageContext {
  readonly running: VisibleLab
  readonly layout: Layout
  readonly story: StoryView
  /** The entries of the page's `show:`, such as `map` or `panel=log`. */
  readonly views: readonly ViewName[]
  /** The names that the page's text highlights. */
  readonly lit: readonly string[]
  /** What is selected on the map, and the letters that select something. */
  readonly marks?: MapMarks
  /**
   * Whether to use spare rows for the story and, beside a diagram or chart, the map, even if the page did not ask for
   * them (default: `layout.tall`).
   */
  readonly fillsSpareRows?: boolean
  /** The rows that the story keeps, even if other panels have to shrink for it. */
  readonly minStoryRows?: number
}

/** A panel with its kind. Every picture that a page asks for with `panel=` has the name `panel`. */
export interface NamedPanel extends Panel {
  readonly name: PanelName
}

const asksFor = ({ views }: StageContext, name: PanelName): boolean => requestedPanels(views).includes(name)
const hasMainPanel = ({ views }: StageContext): boolean => requestedPanels(views).some(isMainPanel)

/** The height of the map at 80x24. The texts on cards are written to fit it. */
const DEFAULT_MAP_ROWS = 11

/** A taller map would only have longer links. */
const MAX_MAP_ROWS = 21

/**
 * The rows that a map needs above a chart for two lines on each card. A level is a distinct height at which cards or
 * people stand, and takes four rows with its borders.
 */
const rowsForCards = ({ cards, people }: MapView): number => {
  const levels = new Set([...cards, ...people].map(({ spot }) => spot.y)).size
  return Math.min(DEFAULT_MAP_ROWS, 4 * levels + 1)
}

const maxMapRows = (context: StageContext, view: MapView): number => {
  const { rows } = context.layout
  if (asksFor(context, 'panel')) return Math.max(DEFAULT_MAP_ROWS, Math.round(rows / 3))
  if (hasMainPanel(context)) return Math.max(Math.round(rows / 3), rowsForCards(view))
  return Math.min(MAX_MAP_ROWS, asksFor(context, 'story') ? Math.max(DEFAULT_MAP_ROWS, Math.round(rows * 0.6)) : rows)
}

const MIN_STORY_ROWS = 4

/**
 * The map's minimum height on a screen too small to show prose and stage together: every row that the story can spare.
 * Undefined on larger screens or beside a diagram or chart, where the map works out its own minimum.
 */
const reservedMapRows = (context: StageContext): number | undefined =>
  context.layout.isSideBySide || hasMainPanel(context) || asksFor(context, 'lanes')
    ? undefined
    : context.layout.rows - MIN_STORY_ROWS

const viewpointOf = ({ running: { fromUs, session }, lit }: StageContext): PanelViewpoint => ({
  fromUs,
  colourOf: name => lookup(session.lab.definition.colours ?? {}, name) ?? (lit.includes(name) ? 'lit' : undefined),
})

/** Silences a panel for screen readers while the run plays, because its numbers change with every frame. */
const silentWhilePlaying = ({ running }: StageContext, panel: Panel): Panel =>
  running.playing ? { ...panel, describe: () => [] } : panel

/** Everything that a page can show, from top to bottom. */
const PANELS: { readonly [name in PanelName]: (context: StageContext) => readonly Panel[] } = {
  map: context => {
    const view = mapOfRun(context.running, context.marks, context.views, context.lit)
    // The last argument is the lines that a card needs. A map that the page did not ask for needs two, because it is
    // better left out than shown with half of its cards' text.
    return [mapPanel(view, maxMapRows(context, view), reservedMapRows(context), asksFor(context, 'map') ? 1 : 2)]
  },
  panel: context =>
    chosenViewNames(context.views, 'panel')
      .flatMap(name => context.running.session.picture(name, viewpointOf(context)) ?? [])
      .map(picture => silentWhilePlaying(context, picturePanel(picture))),
  lanes: ({ running }) => [spaceTimePanel(spaceTimeViewOfRun(running))],
  tradeoff: ({ running }) => [tradeoffPanel(tradeoffOfRun(running.session))],
  bars: context => {
    const { session } = context.running
    const charts = barsOfRun(session, chosenViewNames(context.views, 'chart'))
    return [silentWhilePlaying(context, barsPanel(charts, `now ${formatUsAsSeconds(session.nowUs)} s`))]
  },
  story: context => {
    const { running, story, layout } = context
    if (context.views.includes('logs')) return [storyPanel(story, null)]
    const lanes = lanesOfRun(running)
    const isAlone = PANEL_NAMES.every(name => name === 'story' || !asksFor(context, name))
    const hasRoom = layout.wide && minLanesWidth(lanes.lanes) <= layout.stageColumns / 2 && !asksFor(context, 'lanes')
    return [storyPanel(story, isAlone || hasRoom ? lanes : null, context.minStoryRows)]
  },
}

const PANEL_NAMES = Object.keys(PANELS) as readonly PanelName[]

/**
 * The panels to add to those that the page asks for, if it shows the run at all. A large screen adds the story and,
 * beside a diagram or chart, the map. A screen reader gets the story, because the map has no description, unless the
 * space-time diagram already lists the events.
 */
const addedPanelsOf = (context: StageContext, screenReader: boolean): readonly PanelName[] => {
  const { views, running, layout, fillsSpareRows = layout.tall } = context
  if (!showsRun(views, running.session.lab)) return []
  if (screenReader) return asksFor(context, 'lanes') ? [] : ['story']
  if (!fillsSpareRows) return []
  return hasMainPanel(context) ? ['map', 'story'] : ['story']
}

/**
 * Lower ranks get their rows first, and the story comes last. A picture (`panel=`) outranks the map. Charts shrink more
 * gracefully than cards, so they outrank the map only on a small screen.
 */
const rankOf = (context: StageContext, name: PanelName): number => {
  if (name === 'story') return 2
  return name === 'map' && (asksFor(context, 'panel') || !context.layout.isSideBySide) ? 1 : 0
}

/**
 * The panels for the stage, from top to bottom: those that the page asks for, and any that a large screen or a screen
 * reader adds. `layOutStack` decides which of them fit.
 */
export const createStagePanels = (context: StageContext, screenReader: boolean): readonly NamedPanel[] => {
  const required = requiredPanels(context.views)
  const wanted = [...requestedPanels(context.views), ...addedPanelsOf(context, screenReader)]
  return PANEL_NAMES.filter(name => wanted.includes(name)).flatMap(name =>
    PANELS[name](context).map(panel => ({
      ...panel,
      name,
      rank: rankOf(context, name),
      isExtra: !required.includes(name),
    })),
  )
}

import { shownNames } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import { lookup } from '../../kernel/lookup.ts'
import { formatUsAsSeconds } from '../../kernel/time.ts'
import type { PanelPageContext } from '../../lab/panels/data-source.ts'
import type { Layout } from '../screen/layout.ts'
import { chartsOfRun, chartsPanel } from './charts.ts'
import { minLanesWidth } from './lanes.ts'
import { lanesOfRun, spaceTimeViewOfRun } from './lanes-of-run.ts'
import { type MapSelectionState, mapOfRun } from './map-of-run.ts'
import { mapPanel } from './map-panel.ts'
import type { MapView } from './map-view.ts'
import type { Panel } from './panel.ts'
import { picturePanel } from './picture-panel.ts'
import { isDiagramOrChart, type PanelKind, requestedPanels, requiredPanels, showsRun } from './requested-panels.ts'
import type { DrawableLab } from './running-lab.ts'
import { spaceTimePanel } from './space-time-diagram.ts'
import { storyPanel } from './story-panel.ts'
import type { StoryView } from './story-rows.ts'
import { stalenessTradeoffPanel, stalenessTradeoffPoints } from './tradeoff.ts'

/** What the stage's panels are built from: a run, and the options for showing it. */
export interface StageContext {
  readonly running: DrawableLab
  readonly layout: Layout
  readonly story: StoryView
  /** The entries of the page's `show:`, such as `map` or `panel=log`. */
  readonly views: readonly ViewName[]
  /** The names of nodes and values that the page's text highlights. The panels highlight them too. */
  readonly highlightedNames: readonly string[]
  /** What the learner has selected on the map, and the letters that they can type to select something else. */
  readonly selectionState?: MapSelectionState
  /**
   * Whether to add the story, and the map beside a diagram or chart, even if unrequested (default: `layout.isTall`).
   */
  readonly fillsSpareRows?: boolean
  /** The rows that the story keeps, even if other panels have to shrink for it. */
  readonly minStoryRows?: number
}

export interface StagePanel extends Panel {
  readonly kind: PanelKind
}

const asksFor = ({ views }: StageContext, kind: PanelKind): boolean => requestedPanels(views).includes(kind)
const hasMainPanel = ({ views }: StageContext): boolean => requestedPanels(views).some(isDiagramOrChart)

/** The height of the map at 80x24. The texts in the machines' cards are written to fit it. */
const DEFAULT_MAP_ROWS = 11

/** The most rows for a map that has no diagram or chart next to it. A taller map would only have longer links. */
const MAX_MAP_ROWS = 21

/** The map's height if each machine's card has two rows of text and two of border, capped at `DEFAULT_MAP_ROWS`. */
const heightForTwoLineCards = ({ cards, clients }: MapView): number => {
  const nodeRowCount = new Set([...cards, ...clients].map(({ spot }) => spot.y)).size
  return Math.min(DEFAULT_MAP_ROWS, 4 * nodeRowCount + 1)
}

const maxMapRows = (context: StageContext, view: MapView): number => {
  const { rows } = context.layout
  if (asksFor(context, 'panel')) return Math.max(DEFAULT_MAP_ROWS, Math.round(rows / 3))
  if (hasMainPanel(context)) return Math.max(Math.round(rows / 3), heightForTwoLineCards(view))
  return Math.min(MAX_MAP_ROWS, asksFor(context, 'story') ? Math.max(DEFAULT_MAP_ROWS, Math.round(rows * 0.6)) : rows)
}

const MIN_STORY_ROWS = 4

/**
 * The map's minimum height in a terminal too small for prose beside the stage: all rows but `MIN_STORY_ROWS`.
 * Undefined, for the usual minimum, in a larger terminal or next to a diagram or chart.
 */
const mapMinHeightOverride = (context: StageContext): number | undefined =>
  context.layout.isSideBySide || hasMainPanel(context) || asksFor(context, 'lanes')
    ? undefined
    : context.layout.rows - MIN_STORY_ROWS

const pageContextOf = ({
  running: { fromUs: setupEndUs, session },
  highlightedNames,
}: StageContext): PanelPageContext => ({
  setupEndUs,
  colourOf: name =>
    lookup(session.lab.definition.colours ?? {}, name) ?? (highlightedNames.includes(name) ? 'highlight' : undefined),
})

/** Silences a panel for screen readers while the run plays, because its numbers change with every frame. */
const silentWhilePlaying = ({ running }: StageContext, panel: Panel): Panel =>
  running.playing ? { ...panel, describe: () => [] } : panel

/** Builds each kind of panel, listed from top to bottom. The kind `panel` is a diagram that the lab file defines. */
const PANEL_BUILDERS: { readonly [name in PanelKind]: (context: StageContext) => readonly Panel[] } = {
  map: context => {
    const view = mapOfRun(context.running, context.selectionState, context.views, context.highlightedNames)
    // A map that the page did not ask for is worth adding only if two lines of text fit on each machine's card.
    return [mapPanel(view, maxMapRows(context, view), mapMinHeightOverride(context), asksFor(context, 'map') ? 1 : 2)]
  },
  panel: context =>
    shownNames(context.views, 'panel')
      .flatMap(name => context.running.session.picture(name, pageContextOf(context)) ?? [])
      .map(picture => silentWhilePlaying(context, picturePanel(picture))),
  lanes: ({ running }) => [spaceTimePanel(spaceTimeViewOfRun(running))],
  tradeoff: ({ running }) => [stalenessTradeoffPanel(stalenessTradeoffPoints(running.session))],
  bars: context => {
    const { session } = context.running
    const charts = chartsOfRun(session, shownNames(context.views, 'chart'))
    return [silentWhilePlaying(context, chartsPanel(charts, `now ${formatUsAsSeconds(session.nowUs)} s`))]
  },
  story: context => {
    const { running, story, layout } = context
    if (context.views.includes('logs')) return [storyPanel(story, null)]
    const lanes = lanesOfRun(running)
    const isAlone = PANEL_KINDS.every(kind => kind === 'story' || !asksFor(context, kind))
    const hasRoom = layout.isWide && minLanesWidth(lanes.lanes) <= layout.stageColumns / 2 && !asksFor(context, 'lanes')
    return [storyPanel(story, isAlone || hasRoom ? lanes : null, context.minStoryRows)]
  },
}

const PANEL_KINDS = Object.keys(PANEL_BUILDERS) as readonly PanelKind[]

/**
 * The panels to add to those that a page asks for, provided that it shows the run. `fillsSpareRows` adds the story and,
 * next to a diagram or chart, the map. The map has no spoken form, so a screen reader gets the story, unless the
 * space-time diagram (`lanes`) already lists the events.
 */
const addedPanelsOf = (context: StageContext, screenReader: boolean): readonly PanelKind[] => {
  const { views, running, layout, fillsSpareRows = layout.isTall } = context
  if (!showsRun(views, running.session.lab)) return []
  if (screenReader) return asksFor(context, 'lanes') ? [] : ['story']
  if (!fillsSpareRows) return []
  return hasMainPanel(context) ? ['map', 'story'] : ['story']
}

/**
 * The order in which panels are allotted height: diagrams and charts 0, the map 1, the story 2. Charts shrink more
 * gracefully than the map, so on a large screen the map moves up to 0, unless there is a lab's diagram (`panel=NAME`).
 */
const allocationOrderOf = (context: StageContext, kind: PanelKind): number => {
  if (kind === 'story') return 2
  return kind === 'map' && (asksFor(context, 'panel') || !context.layout.isSideBySide) ? 1 : 0
}

/**
 * The panels for the stage, from top to bottom: those that the page asks for, and any that a large screen or a screen
 * reader adds. `layOutStack` decides which of them fit.
 */
export const createStagePanels = (context: StageContext, screenReader: boolean): readonly StagePanel[] => {
  const required = requiredPanels(context.views)
  const wanted = [...requestedPanels(context.views), ...addedPanelsOf(context, screenReader)]
  return PANEL_KINDS.filter(kind => wanted.includes(kind)).flatMap(kind =>
    PANEL_BUILDERS[kind](context).map(panel => ({
      ...panel,
      kind,
      allocationOrder: allocationOrderOf(context, kind),
      isOptional: !required.includes(kind),
    })),
  )
}

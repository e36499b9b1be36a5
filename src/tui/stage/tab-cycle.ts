import { DEFAULT_VIEWS } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf, type Pane, type Size } from '../screen/layout.ts'
import { isDiagramOrChart, requestedPanels, showsRun } from './wanted-panels.ts'

/**
 * What the stage shows. The `tab` key cycles through these modes.
 *
 * - `page`: the panels that the lesson's page asks for.
 * - `map`: the map and the story, instead of the page's diagram or chart.
 * - `timeline`: the story with a lane for each node.
 */
export type StageMode = 'page' | 'map' | 'timeline'

/** Where the next press of `tab` leads, and what the footer calls that place. */
export interface TabDestination {
  readonly view: StageMode
  readonly focus: Pane
  readonly label: string
}

/**
 * Where `tab` leads from the stage's current `mode`, or null if there is nothing else to see. The cycle is:
 *
 * 1. The panels that the page asks for (`pageViews`).
 * 2. The map and the story, if the page has a diagram or chart. Skipped if a wide screen shows them already.
 * 3. The timeline.
 * 4. The prose, on a screen too small to show it beside the stage.
 */
export const nextTabDestination = (
  mode: StageMode,
  pageViews: readonly ViewName[],
  lab: Lab,
  { size, focus }: { readonly size: Size; readonly focus: Pane },
): TabDestination | null => {
  const { isSideBySide, isWide } = layoutOf(size)
  const hasRun = showsRun(pageViews, lab)
  if (pageViews.length === 0 || (isSideBySide && !hasRun)) return null
  if (!isSideBySide && focus === 'prose') return { view: 'page', focus: 'stage', label: 'picture' }
  if (mode === 'timeline' || !hasRun) return { view: 'page', focus: 'prose', label: isSideBySide ? 'page' : 'words' }
  const showsAll = isWide && pageViews.includes('map') && pageViews.includes('story')
  if (mode === 'page' && requestedPanels(pageViews).some(isDiagramOrChart) && !showsAll)
    return {
      view: 'map',
      focus: 'stage',
      label: !isWide && pageViews.includes('map') && !pageViews.includes('story') ? 'story' : 'map',
    }
  return { view: 'timeline', focus: 'stage', label: 'timeline' }
}

/**
 * The footer's hint for `tab`. A crowded footer may drop the hint (priority 0) if it merely offers the timeline. It
 * keeps a hint that the learner needs to reach the map, the prose or the page's own panels.
 */
export const tabHints = (
  destination: TabDestination | null,
  mode: StageMode,
  isSideBySide: boolean,
): readonly KeyHint[] =>
  destination === null
    ? []
    : [
        {
          key: 'tab',
          label: destination.label,
          priority: isSideBySide && mode === 'page' && destination.view === 'timeline' ? 0 : 4,
        },
      ]

/**
 * The views (entries of `show:`) that the stage draws in this mode. The story on its own is drawn as a timeline. The
 * map keeps the page's choice of what the machines' cards say (`cards=NAME`).
 */
export const viewsInStageMode = (mode: StageMode, pageViews: readonly ViewName[]): readonly ViewName[] => {
  if (mode === 'page') return pageViews
  return mode === 'timeline' ? ['story'] : [...DEFAULT_VIEWS, ...pageViews.filter(name => name.startsWith('cards='))]
}

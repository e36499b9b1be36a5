import { DEFAULT_VIEWS } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf, type Pane, type Size } from '../screen/layout.ts'
import { isDiagramOrChart, requestedSections, showsRun } from './requested-sections.ts'

/**
 * What the stage shows. The `tab` key cycles through these modes.
 *
 * - `page`: the panels that the lesson's page asks for.
 * - `map`: the map and the story, instead of the page's diagram or chart.
 * - `timeline`: the story with a sequence diagram beside it.
 */
export type StageMode = 'page' | 'map' | 'timeline'

/** Where the next press of `tab` leads, and what the footer calls that place. */
export interface TabDestination {
  readonly view: StageMode
  readonly focus: Pane
  readonly label: string
}

/**
 * Where `tab` leads next, or null if there is nothing else to see. The key cycles through:
 *
 * - the panels in the page's `show:` list;
 * - the map with the story, if a diagram or chart has displaced them;
 * - the story with a sequence diagram (the `timeline` mode);
 * - the prose, if the screen is too small to show it beside the stage.
 */
export const nextTabDestination = (
  mode: StageMode,
  showList: readonly ViewName[],
  lab: Lab,
  { size, focus }: { readonly size: Size; readonly focus: Pane },
): TabDestination | null => {
  const { isSideBySide, isWide } = layoutOf(size)
  const hasRun = showsRun(showList, lab)
  if (showList.length === 0 || (isSideBySide && !hasRun)) return null
  if (!isSideBySide && focus === 'prose') return { view: 'page', focus: 'stage', label: 'picture' }
  if (mode === 'timeline' || !hasRun) return { view: 'page', focus: 'prose', label: isSideBySide ? 'page' : 'words' }
  const showsAll = isWide && showList.includes('map') && showList.includes('story')
  if (mode === 'page' && requestedSections(showList).some(isDiagramOrChart) && !showsAll)
    return {
      view: 'map',
      focus: 'stage',
      label: !isWide && showList.includes('map') && !showList.includes('story') ? 'story' : 'map',
    }
  return { view: 'timeline', focus: 'stage', label: 'timeline' }
}

/**
 * The footer's hint for `tab`, or an empty list if `tab` leads nowhere. A crowded footer drops low-priority hints
 * first. This hint has a low priority only if `tab` merely offers the `timeline` mode as an extra.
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
 * The views that the stage draws in this mode, given the views that the page asks for (`showList`).
 *
 * The `timeline` mode needs only `story`, because the story panel adds the nodes' lanes when it is alone on the stage.
 * The `map` mode keeps the page's choice of text for the machines' cards (`cards=NAME`).
 */
export const viewsInStageMode = (mode: StageMode, showList: readonly ViewName[]): readonly ViewName[] => {
  if (mode === 'page') return showList
  return mode === 'timeline' ? ['story'] : [...DEFAULT_VIEWS, ...showList.filter(name => name.startsWith('cards='))]
}

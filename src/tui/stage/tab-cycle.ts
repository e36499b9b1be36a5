import type { ShowEntry } from '../../course/lesson/page.ts'
import { DEFAULT_SHOW_LIST } from '../../course/lesson/show-list.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf, type Pane, type Viewport } from '../screen/layout.ts'
import { hasLiveContent, isExtraSection, requestedSections } from './requested-sections.ts'

/**
 * What the stage shows. The `tab` key cycles through the modes, which the help calls views.
 *
 * - `default`: the panels that the lesson's page, or the sandbox, asks for.
 * - `map`: the map and the story, instead of a diagram or chart.
 * - `timeline`: the story with a sequence diagram beside it. It is unrelated to a lab's panel of `kind: timeline`.
 */
export type StageMode = 'default' | 'map' | 'timeline'

/** Where the next press of `tab` leads, and what the footer calls that place. */
export interface TabDestination {
  readonly stageMode: StageMode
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
export const tabKeyDestination = (
  stageMode: StageMode,
  showList: readonly ShowEntry[],
  lab: Lab,
  { size, focus }: { readonly size: Viewport; readonly focus: Pane },
): TabDestination | null => {
  const { isSideBySide, isWide } = layoutOf(size)
  const isLive = hasLiveContent(showList, lab)
  if (showList.length === 0 || (isSideBySide && !isLive)) return null
  if (!isSideBySide && focus === 'prose') return { stageMode: 'default', focus: 'stage', label: 'picture' }
  if (stageMode === 'timeline' || !isLive)
    return { stageMode: 'default', focus: 'prose', label: isSideBySide ? 'page' : 'words' }
  const showsAll = isWide && showList.includes('map') && showList.includes('story')
  if (stageMode === 'default' && requestedSections(showList).some(isExtraSection) && !showsAll)
    return {
      stageMode: 'map',
      focus: 'stage',
      label: !isWide && showList.includes('map') && !showList.includes('story') ? 'story' : 'map',
    }
  return { stageMode: 'timeline', focus: 'stage', label: 'timeline' }
}

const TAB_HINT_PRIORITY = { extra: 0, essential: 4 }

/** The footer's hint for `tab`, or an empty list if `tab` leads nowhere. */
export const tabHints = (
  destination: TabDestination | null,
  stageMode: StageMode,
  isSideBySide: boolean,
): readonly KeyHint[] => {
  if (destination === null) return []
  // If `tab` would only add the sequence diagram, a crowded footer may drop this hint first.
  const isExtra = isSideBySide && stageMode === 'default' && destination.stageMode === 'timeline'
  return [{ key: 'tab', label: destination.label, priority: TAB_HINT_PRIORITY[isExtra ? 'extra' : 'essential'] }]
}

/**
 * The `show:` entries that the stage draws in this mode, given the page's own.
 *
 * The `timeline` mode needs only `story`, because the story panel adds the sequence diagram when it is alone on the
 * stage. The `map` mode keeps the page's choice of text for the machines' cards (`cards=NAME`).
 */
export const entriesShownInStageMode = (stageMode: StageMode, showList: readonly ShowEntry[]): readonly ShowEntry[] => {
  if (stageMode === 'default') return showList
  return stageMode === 'timeline'
    ? ['story']
    : [...DEFAULT_SHOW_LIST, ...showList.filter(entry => entry.startsWith('cards='))]
}

import type { ShowEntry } from '../../course/lesson/page.ts'
import { DEFAULT_SHOW_LIST } from '../../course/lesson/show-list.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { ScreenContext } from '../screen/context.ts'
import { type Layout, layoutOf } from '../screen/layout.ts'
import { isStillPicturePanel } from '../stage/requested-sections.ts'
import { heightOfMapPanel, type StageOptions } from '../stage/stage.ts'
import type { DrawableRun } from '../stage/stage-run.ts'
import { entriesShownInStageMode, type TabDestination, tabKeyDestination } from '../stage/tab-cycle.ts'
import { type SandboxState, selectableItemsByLetter } from './sandbox-state.ts'

/**
 * The story's minimum height on a wide screen. The sandbox has no lesson text, so only the story explains what is going
 * on.
 */
const MIN_STORY_ROWS = 9

/**
 * What the sandbox asks the stage for: the story, and the first of the lab's panels that changes with the
 * run. A tall screen always gets the map too, and a shorter one only if rows are left over (`fillsSpareRows`). A lab
 * without such a panel gets the map and the story.
 */
const showListOf = (lab: Lab, { isTall }: Layout): readonly ShowEntry[] => {
  const panel = [...lab.panels.keys()].find(name => !isStillPicturePanel(lab, name))
  if (panel === undefined) return DEFAULT_SHOW_LIST
  return isTall ? ['map', `panel=${panel}`, 'story'] : [`panel=${panel}`, 'story']
}

/** What the sandbox's stage shows, both for drawing it and for resolving clicks. */
export const sandboxStageOptions = (
  run: DrawableRun,
  {
    stageMode,
    selection,
    mode,
    isStoryCausallyFiltered,
  }: Pick<SandboxState, 'stageMode' | 'selection' | 'mode' | 'isStoryCausallyFiltered'>,
  layout: Layout,
): StageOptions => {
  const options = {
    showList: entriesShownInStageMode(stageMode, showListOf(run.session.lab, layout)),
    fillsSpareRows: true,
    ...(layout.isWide && { minStoryRows: MIN_STORY_ROWS }),
  }
  const isSelecting = selection !== null || mode.kind === 'letters'
  const storyNeedsRoom = isStoryCausallyFiltered && !layout.isWide
  const mapNeedsRoom = isSelecting && heightOfMapPanel(run, layout, options) === 0
  const omitsLabPanel = storyNeedsRoom || mapNeedsRoom
  const selectionState = { selection, letters: mode.kind === 'letters' ? selectableItemsByLetter(run) : new Map() }
  return omitsLabPanel ? { selectionState } : { ...options, selectionState }
}

/**
 * Where `tab` leads next. Null if it must leave the stage as it is: outside the `normal` mode, or while a small screen
 * has the selection's menu open. `onTabKey` then at most moves the focus to the other pane.
 */
export const tabKeyDestinationInSandbox = (
  { run, stageMode, selection, mode }: SandboxState,
  context: ScreenContext,
): TabDestination | null => {
  const { lab } = run.session
  const layout = layoutOf(context.size)
  const isBusy = mode.kind !== 'normal' || (selection !== null && !layout.isSideBySide)
  return isBusy ? null : tabKeyDestination(stageMode, showListOf(lab, layout), lab, context)
}

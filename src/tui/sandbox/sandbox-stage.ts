import { DEFAULT_VIEWS } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { ScreenContext } from '../screen/context.ts'
import { type Layout, layoutOf } from '../screen/layout.ts'
import type { DrawableLab } from '../stage/running-lab.ts'
import { mapHeightOf, type StageOptions } from '../stage/stage.ts'
import { nextTabDestination, type TabDestination, viewsInStageMode } from '../stage/tab-cycle.ts'
import { isStaticPanel } from '../stage/wanted-panels.ts'
import { type SandboxState, selectionsByLetter } from './sandbox-state.ts'

/**
 * The rows reserved for the story when `Layout.isWide`. The sandbox has no lesson text, so only the story explains what
 * is going on.
 */
const MIN_STORY_ROWS = 9

/**
 * Chooses the stage's views: the lab's first panel that changes with the run, and the story. A tall screen has the map
 * above them; elsewhere the stage adds the map only if it has rows to spare. A lab without such a panel gets the
 * default views.
 */
const viewsOf = (lab: Lab, { isTall }: Layout): readonly ViewName[] => {
  const panel = [...lab.panels.keys()].find(name => !isStaticPanel(lab, name))
  if (panel === undefined) return DEFAULT_VIEWS
  return isTall ? ['map', `panel=${panel}`, 'story'] : [`panel=${panel}`, 'story']
}

/**
 * What the sandbox's stage shows, both for drawing it and for clicks. It falls back to the default views, without the
 * lab's panel, in two cases: the panel would leave no room for the map while the learner is selecting on it, or the
 * story is filtered to causes and effects on a screen that is not wide.
 */
export const sandboxStageOptions = (
  running: DrawableLab,
  { view, selection, mode, showsCauses }: Pick<SandboxState, 'view' | 'selection' | 'mode' | 'showsCauses'>,
  layout: Layout,
): StageOptions => {
  const options = {
    views: viewsInStageMode(view, viewsOf(running.session.lab, layout)),
    fillsSpareRows: true,
    ...(layout.isWide && { minStoryRows: MIN_STORY_ROWS }),
  }
  const isChoosing = selection !== null || mode.kind === 'letters'
  const fallsBack = (showsCauses && !layout.isWide) || (isChoosing && mapHeightOf(running, layout, options) === 0)
  const selectionState = { selection, letters: mode.kind === 'letters' ? selectionsByLetter(running) : new Map() }
  return fallsBack ? { selectionState } : { ...options, selectionState }
}

/**
 * The view that `tab` leads to. Null while `tab` does not change the view: in any mode but `run`, and while a small
 * screen has a menu open for the selection. On a small screen `tab` then only switches between prose and stage.
 */
export const sandboxTabStop = (
  { running, view, selection, mode }: SandboxState,
  context: ScreenContext,
): TabDestination | null => {
  const { lab } = running.session
  const layout = layoutOf(context.size)
  const isBusy = mode.kind !== 'run' || (selection !== null && !layout.isSideBySide)
  return isBusy ? null : nextTabDestination(view, viewsOf(lab, layout), lab, context)
}

import type { ViewName } from '../../course/lesson/page.ts'
import { DEFAULT_VIEWS } from '../../course/lesson/view-choice.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { ScreenContext } from '../screen/context.ts'
import { type Layout, layoutOf } from '../screen/layout.ts'
import type { VisibleLab } from '../stage/running-lab.ts'
import { mapHeightOf, type StageOptions } from '../stage/stage.ts'
import { nextTabStop, type TabStop, viewsAtTabStop } from '../stage/tab-cycle.ts'
import { isStillPanel } from '../stage/wanted-panels.ts'
import { type SandboxState, selectionsByLetter } from './sandbox-state.ts'

/** The rows that a wide layout reserves for the story, because the sandbox has no prose to explain what is going on. */
const MIN_STORY_ROWS = 9

/**
 * The lab's first panel that changes with the run, and the story, with the map above them on a tall screen. On other
 * screens the stage adds the map only if it has rows to spare. A lab without such a panel gets the default views.
 */
const viewsOf = (lab: Lab, { tall }: Layout): readonly ViewName[] => {
  const panel = [...lab.panels.keys()].find(name => !isStillPanel(lab, name))
  if (panel === undefined) return DEFAULT_VIEWS
  return tall ? ['map', `panel=${panel}`, 'story'] : [`panel=${panel}`, 'story']
}

/**
 * What the sandbox's stage shows, both for drawing it and for clicks. It falls back to the default views, without the
 * lab's panel, in two cases: the panel would leave no room for the map while the learner is selecting on it, or the
 * story is filtered to causes and effects on a screen that is not wide.
 */
export const sandboxStageOptions = (
  running: VisibleLab,
  { view, selection, mode, showsCauses }: Pick<SandboxState, 'view' | 'selection' | 'mode' | 'showsCauses'>,
  layout: Layout,
): StageOptions => {
  const options = {
    views: viewsAtTabStop(view, viewsOf(running.session.lab, layout)),
    fillsSpareRows: true,
    ...(layout.wide && { minStoryRows: MIN_STORY_ROWS }),
  }
  const isChoosing = selection !== null || mode.kind === 'letters'
  const fallsBack = (showsCauses && !layout.wide) || (isChoosing && mapHeightOf(running, layout, options) === 0)
  const marks = { selection, letters: mode.kind === 'letters' ? selectionsByLetter(running) : new Map() }
  return fallsBack ? { marks } : { ...options, marks }
}

/**
 * Where `tab` leads. Null if it only switches a small screen between prose and stage: in any mode but `run`, and on a
 * small screen also while something is selected.
 */
export const sandboxTabStop = (
  { running, view, selection, mode }: SandboxState,
  context: ScreenContext,
): TabStop | null => {
  const { lab } = running.session
  const layout = layoutOf(context.size)
  const isBusy = mode.kind !== 'run' || (selection !== null && !layout.isSideBySide)
  return isBusy ? null : nextTabStop(view, viewsOf(lab, layout), lab, context)
}

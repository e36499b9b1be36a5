import { shownNames } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'

/**
 * The kinds of panel on the stage, named as in a page's `show:`. `lanes` is the space-time diagram, and `bars` the
 * charts. The kind `panel` is narrower than the word: a diagram from the lab file's `panels`, shown by `panel=NAME`.
 */
export type PanelKind = 'map' | 'panel' | 'lanes' | 'tradeoff' | 'bars' | 'story'

export const isDiagramOrChart = (kind: PanelKind): boolean => kind !== 'map' && kind !== 'story'

const panelOf = (view: ViewName): PanelKind | undefined => {
  if (view === 'story' || view === 'logs' || view === 'ids' || view === 'causes') return 'story'
  if (view === 'map' || view === 'lanes' || view === 'tradeoff' || view === 'bars') return view
  return view.startsWith('panel=') ? 'panel' : undefined
}

/**
 * The kinds of panel that draw the entries of a page's `show:`. `logs` and `causes`, for example, both give `story`.
 */
export const requestedPanels = (showList: readonly ViewName[]): readonly PanelKind[] => [
  ...new Set(showList.map(panelOf).filter(name => name !== undefined)),
]

/**
 * The kinds of panel that a page cannot do without. The rest appear only if there is room.
 *
 * Usually these are all that its `show:` requests. But a page with a space-time diagram (`lanes`) or a chart
 * (`tradeoff`, `bars`) and no diagram of the lab's own (`panel=NAME`) may be in the legacy format, which drew at most
 * two panels. The cases below copy that format's choices, so that such a page looks as its author saw it.
 */
export const requiredPanels = (showList: readonly ViewName[]): readonly PanelKind[] => {
  const requested = requestedPanels(showList)
  if (requested.includes('panel')) return requested
  const main = (['lanes', 'tradeoff', 'bars'] as const).find(name => requested.includes(name))
  if (main === undefined) return requested
  if (main !== 'lanes' && showList.includes('map')) return ['map', main]
  if (main !== 'lanes' && showList.includes('logs')) return ['story']
  return showList.includes('story') ? [main, 'story'] : [main]
}

/** Whether the lab's panel of this name never changes with the run. Lab files call that `kind: still`. */
export const isStaticPanel = ({ definition }: Lab, panel: string): boolean =>
  definition.panels?.[panel]?.kind === 'still'

/**
 * Whether a page's `show:` list has anything but static diagrams. If not, the page should get no map or story either,
 * because they would show a run left over from an earlier page.
 */
export const showsRun = (showList: readonly ViewName[], lab: Lab): boolean =>
  requestedPanels(showList).some(name => name !== 'panel') ||
  shownNames(showList, 'panel').some(name => !isStaticPanel(lab, name))

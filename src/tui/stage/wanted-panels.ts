import { labViewNames } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'

/**
 * The kinds of panel on the stage, named as in a page's `show:`. `panel` is a diagram that the lab defines
 * (`panel=NAME`), and `lanes` is the space-time diagram.
 */
export type PanelKind = 'map' | 'panel' | 'lanes' | 'tradeoff' | 'bars' | 'story'

export const isDiagramOrChart = (kind: PanelKind): boolean => kind !== 'map' && kind !== 'story'

const panelOf = (view: ViewName): PanelKind | undefined => {
  if (view === 'story' || view === 'logs' || view === 'ids' || view === 'causes') return 'story'
  if (view === 'map' || view === 'lanes' || view === 'tradeoff' || view === 'bars') return view
  return view.startsWith('panel=') ? 'panel' : undefined
}

/**
 * The kinds of panel that are needed to draw `views`, the entries of a page's `show:`. Several views can share a panel:
 * `logs` and `causes` are both variants of the story.
 */
export const requestedPanels = (views: readonly ViewName[]): readonly PanelKind[] => [
  ...new Set(views.map(panelOf).filter(name => name !== undefined)),
]

/**
 * The panels that a page cannot do without, given the entries of its `show:`. The rest appear only if there is room.
 *
 * Usually every requested panel is required. The exception is a page with `lanes`, `tradeoff` or `bars` and no
 * `panel=`. It may have been written for the legacy format, which drew at most two panels and ignored the other
 * entries. The rules below pick the same panels as that format did, so such a page looks as its author saw it.
 */
export const requiredPanels = (views: readonly ViewName[]): readonly PanelKind[] => {
  const requested = requestedPanels(views)
  if (requested.includes('panel')) return requested
  const main = (['lanes', 'tradeoff', 'bars'] as const).find(name => requested.includes(name))
  if (main === undefined) return requested
  if (main !== 'lanes' && views.includes('map')) return ['map', main]
  if (main !== 'lanes' && views.includes('logs')) return ['story']
  return views.includes('story') ? [main, 'story'] : [main]
}

/** Whether the lab's panel of this name is a fixed diagram, which does not change with the run. */
export const isStaticPanel = ({ definition }: Lab, panel: string): boolean =>
  definition.panels?.[panel]?.kind === 'still'

/**
 * Whether a page's views show anything of the run. False if there is no panel, or only static diagrams. Such a page
 * should not get a map or story, which would show a run left over from an earlier page.
 */
export const showsRun = (views: readonly ViewName[], lab: Lab): boolean =>
  requestedPanels(views).some(name => name !== 'panel') ||
  labViewNames(views, 'panel').some(name => !isStaticPanel(lab, name))

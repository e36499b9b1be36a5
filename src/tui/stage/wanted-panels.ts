import type { ViewName } from '../../course/lesson/page.ts'
import { chosenViewNames } from '../../course/lesson/view-choice.ts'
import type { Lab } from '../../lab/definition/lab.ts'

/**
 * The kinds of panel on the stage. `panel` stands for any picture that a page asks for with `panel=`, and `lanes` for
 * the space-time diagram.
 */
export type PanelName = 'map' | 'panel' | 'lanes' | 'tradeoff' | 'bars' | 'story'

/**
 * Whether a panel is a diagram or a chart, that is, anything but the map and the story. A page that asks for one has it
 * as its main content.
 */
export const isMainPanel = (name: PanelName): boolean => name !== 'map' && name !== 'story'

const panelOf = (view: ViewName): PanelName | undefined => {
  if (view === 'story' || view === 'logs' || view === 'ids' || view === 'causes') return 'story'
  if (view === 'map' || view === 'lanes' || view === 'tradeoff' || view === 'bars') return view
  return view.startsWith('panel=') ? 'panel' : undefined
}

/** The panels that the entries of a page's `show:` ask for. */
export const requestedPanels = (views: readonly ViewName[]): readonly PanelName[] => [
  ...new Set(views.map(panelOf).filter(name => name !== undefined)),
]

/**
 * The requested panels that the page depends on. The rest appear only if there is room.
 *
 * Usually all are required. The exception is a page with `lanes`, `tradeoff` or `bars` and no `panel=`. It may have
 * been written for a release that showed at most two of its views, so only the panels that that release would show are
 * required.
 */
export const requiredPanels = (views: readonly ViewName[]): readonly PanelName[] => {
  const requested = requestedPanels(views)
  if (requested.includes('panel')) return requested
  const main = (['lanes', 'tradeoff', 'bars'] as const).find(name => requested.includes(name))
  if (main === undefined) return requested
  if (main !== 'lanes' && views.includes('map')) return ['map', main]
  if (main !== 'lanes' && views.includes('logs')) return ['story']
  return views.includes('story') ? [main, 'story'] : [main]
}

/** Whether the lab's panel of this name is a fixed diagram, which does not change with the run. */
export const isStillPanel = ({ definition }: Lab, panel: string): boolean =>
  definition.panels?.[panel]?.kind === 'still'

/**
 * Whether these views show the run. False if they ask for no panel, or only for fixed diagrams that do not change with
 * the run. Beside those, the run would be a leftover from another page.
 */
export const showsRun = (views: readonly ViewName[], lab: Lab): boolean =>
  requestedPanels(views).some(name => name !== 'panel') ||
  chosenViewNames(views, 'panel').some(name => !isStillPanel(lab, name))

import { shownNames } from '../../course/lesson/lab-view.ts'
import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'

/**
 * The sections that the stage can have, named as in a page's `show:` list.
 *
 * - `panel`: the lab file's own diagrams, which a page requests with `panel=NAME`.
 * - `lanes`: the space-time diagram.
 * - `tradeoff`: the plot of stale reads against latency.
 * - `bars`: the charts.
 */
export type StageSectionKind = 'map' | 'panel' | 'lanes' | 'tradeoff' | 'bars' | 'story'

export const isDiagramOrChart = (kind: StageSectionKind): boolean => kind !== 'map' && kind !== 'story'

const sectionOf = (view: ViewName): StageSectionKind | undefined => {
  if (view === 'story' || view === 'logs' || view === 'ids' || view === 'causes') return 'story'
  if (view === 'map' || view === 'lanes' || view === 'tradeoff' || view === 'bars') return view
  return view.startsWith('panel=') ? 'panel' : undefined
}

/**
 * The sections of the stage that a page's `show:` list asks for, without duplicates. Several entries can lead to one
 * section. For example, `logs` and `causes` are both forms of the story.
 */
export const requestedSections = (showList: readonly ViewName[]): readonly StageSectionKind[] => [
  ...new Set(showList.map(sectionOf).filter(name => name !== undefined)),
]

/**
 * The sections of the stage that a page cannot do without. The rest appear only if there is room.
 *
 * Usually every section in the page's `show:` list is required. The exception is a page that has a space-time diagram
 * (`lanes`) or a chart (`tradeoff`, `bars`), but no diagram of the lab's own (`panel=NAME`). Such a page may be in the
 * legacy format, which drew at most two sections. The cases below copy that format's choices, so that the page looks as
 * its author saw it.
 */
export const requiredSections = (showList: readonly ViewName[]): readonly StageSectionKind[] => {
  const requested = requestedSections(showList)
  if (requested.includes('panel')) return requested
  const main = (['lanes', 'tradeoff', 'bars'] as const).find(name => requested.includes(name))
  if (main === undefined) return requested
  if (main !== 'lanes' && showList.includes('map')) return ['map', main]
  if (main !== 'lanes' && showList.includes('logs')) return ['story']
  return showList.includes('story') ? [main, 'story'] : [main]
}

/**
 * Whether the lab's panel of this name is a fixed picture, which does not depend on the run (`kind: still` in the lab
 * file).
 */
export const isStaticPanel = ({ definition }: Lab, panel: string): boolean =>
  definition.panels?.[panel]?.kind === 'still'

/**
 * Whether a page's `show:` list includes something that depends on the run. A page with only static diagrams should not
 * be given a map or story, because those would show a run left over from an earlier page.
 */
export const showsRun = (showList: readonly ViewName[], lab: Lab): boolean =>
  requestedSections(showList).some(name => name !== 'panel') ||
  shownNames(showList, 'panel').some(name => !isStaticPanel(lab, name))

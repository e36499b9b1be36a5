import type { ShowEntry } from '../../course/lesson/page.ts'
import { shownNamesOfKind } from '../../course/lesson/show-list.ts'
import type { Lab } from '../../lab/definition/lab.ts'

/**
 * The sections that a page can show besides the map and the story, named as in its `show:` list.
 *
 * - `panel`: the lab file's own diagrams, which a page requests with `panel=NAME`.
 * - `lanes`: the space-time diagram.
 * - `tradeoff`: the plot of stale reads against latency.
 * - `bars`: the charts.
 */
type ExtraSection = 'panel' | 'lanes' | 'tradeoff' | 'bars'

/** A part of the stage, filled by one or more `Panel`s. An entry of a page's `show:` asks for at most one section. */
export type StageSection = 'map' | 'story' | ExtraSection

/** Whether the section is neither the map nor the story. */
export const isExtraSection = (section: StageSection): section is ExtraSection =>
  section !== 'map' && section !== 'story'

const sectionOf = (entry: ShowEntry): StageSection | undefined => {
  if (entry === 'story' || entry === 'logs' || entry === 'ids' || entry === 'causes') return 'story'
  if (entry === 'map' || entry === 'lanes' || entry === 'tradeoff' || entry === 'bars') return entry
  return entry.startsWith('panel=') ? 'panel' : undefined
}

/**
 * The sections of the stage that a page's `show:` list asks for, without duplicates. Several entries can lead to one
 * section. For example, `logs` and `causes` are both forms of the story.
 */
export const requestedSections = (showList: readonly ShowEntry[]): readonly StageSection[] => [
  ...new Set(showList.map(sectionOf).filter(name => name !== undefined)),
]

/** The one or two sections that netsplit's first release drew for a page whose `showList` asks for `main`. */
const legacySections = (main: ExtraSection, showList: readonly ShowEntry[]): readonly StageSection[] => {
  const isChart = main !== 'lanes'
  if (isChart && showList.includes('map')) return ['map', main]
  // The first release drew `logs`, a form of the story, instead of the chart.
  if (isChart && showList.includes('logs')) return ['story']
  return showList.includes('story') ? [main, 'story'] : [main]
}

/**
 * The sections that get their rows first. The others appear only if there is room.
 *
 * Normally these are all the requested sections. But any page with `lanes`, `tradeoff` or `bars` and no `panel=NAME`
 * may have been written for the first release, so it gets its `legacySections` and looks as its author saw it.
 */
export const mandatorySections = (showList: readonly ShowEntry[]): readonly StageSection[] => {
  const requested = requestedSections(showList)
  const main = (['lanes', 'tradeoff', 'bars'] as const).find(name => requested.includes(name))
  return main === undefined || requested.includes('panel') ? requested : legacySections(main, showList)
}

/** Whether the lab's panel of this name is a still picture, which does not depend on the run. */
export const isStillPicturePanel = ({ definition }: Lab, panel: string): boolean =>
  definition.panels?.[panel]?.kind === 'still'

/**
 * Whether the page shows anything but still panels. If not, `addedSectionsOf` adds no map or story, because they would
 * show a run left over from an earlier page.
 */
export const hasLiveContent = (showList: readonly ShowEntry[], lab: Lab): boolean =>
  requestedSections(showList).some(name => name !== 'panel') ||
  shownNamesOfKind(showList, 'panel').some(name => !isStillPicturePanel(lab, name))

import type { ShowEntry } from '../../course/lesson/page.ts'
import { namesInShowList } from '../../course/lesson/show-list.ts'
import type { Lab } from '../../lab/definition/lab.ts'

/**
 * The sections that a page can show besides the map and the story, named as in its `show:` list.
 *
 * - `panel`: the lab file's own diagrams, which a page requests with `panel=NAME`.
 * - `lanes`: the space-time diagram.
 * - `tradeoff`: the plot of stale reads against latency.
 * - `bars`: the charts.
 */
type DiagramOrChart = 'panel' | 'lanes' | 'tradeoff' | 'bars'

/** A part of the stage, filled by one or more `Panel`s. Each entry of a page's `show:` asks for at most one. */
export type StageSection = 'map' | 'story' | DiagramOrChart

/** Whether the section is neither the map nor the story. */
export const isDiagramOrChart = (section: StageSection): section is DiagramOrChart =>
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

/**
 * The sections of the stage that a page cannot do without. The rest appear only if there is room.
 *
 * These are the requested sections, except beside `lanes`, `tradeoff` or `bars`. There, the first release drew at most
 * two sections, and just those are mandatory, so that old pages look as their authors saw them. The rule depends only
 * on the `show:` list, so it applies to new pages too, unless they have a `panel=NAME`.
 */
export const mandatorySections = (showList: readonly ShowEntry[]): readonly StageSection[] => {
  const requested = requestedSections(showList)
  if (requested.includes('panel')) return requested
  const main = (['lanes', 'tradeoff', 'bars'] as const).find(name => requested.includes(name))
  if (main === undefined) return requested
  const isChart = main !== 'lanes'
  if (isChart && showList.includes('map')) return ['map', main]
  // In the first release, the logs replaced a chart.
  if (isChart && showList.includes('logs')) return ['story']
  return showList.includes('story') ? [main, 'story'] : [main]
}

/**
 * Whether the lab's panel of this name is a fixed picture, which does not depend on the run (`kind: still` in the lab
 * file).
 */
export const isStillPanel = ({ definition }: Lab, panel: string): boolean =>
  definition.panels?.[panel]?.kind === 'still'

/**
 * Whether a page's `show:` list includes something that depends on the run. A page with only still panels should not
 * be given a map or story, because those would show a run left over from an earlier page.
 */
export const showsRun = (showList: readonly ShowEntry[], lab: Lab): boolean =>
  requestedSections(showList).some(name => name !== 'panel') ||
  namesInShowList(showList, 'panel').some(name => !isStillPanel(lab, name))

import { isDeepStrictEqual } from 'node:util'
import type { Line } from '../line.ts'
import { memoizeLast } from '../memoize-last.ts'
import { stringWidth } from '../width.ts'
import { drawMap, hitTestMap } from './map.ts'
import type { MapView } from './map-view.ts'
import type { Panel } from './panel.ts'
import { countRowsOfCards, minMapRows } from './place-cards.ts'

/** The lines of text to reserve in each machine's card if the view has no `maxCardLines`. */
const DEFAULT_CARD_LINES = 4
/**
 * A link shows the letter that selects it on its line. With more such letters than this, they would probably overlap,
 * so they go in a legend instead.
 */
const MAX_LETTERS_ON_LINES = 3

/** Memoized, because the map often stays unchanged for many frames while another panel is animating. */
const drawMapMemoized = memoizeLast(drawMap, isDeepStrictEqual)

const legendOf = ({ selectableLinks }: MapView, width: number): readonly Line[] => {
  const entries = selectableLinks.flatMap(({ letter, from, to }) =>
    letter === null ? [] : [{ letter, name: ` ${from}–${to}  ` }],
  )
  if (entries.length <= MAX_LETTERS_ON_LINES) return []
  const perRow = Math.max(
    1,
    Math.floor(width / Math.max(...entries.map(({ letter, name }) => stringWidth(letter + name)))),
  )
  return Array.from({ length: Math.ceil(entries.length / perRow) }, (_, row) =>
    entries
      .slice(row * perRow, (row + 1) * perRow)
      .flatMap(({ letter, name }): Line => [{ text: letter, style: 'key' }, { text: name }]),
  )
}

/**
 * Divides the panel's rows between the map and any legend. With a legend, the letters that select links appear only
 * there.
 */
const splitOffLegend = (
  view: MapView,
  width: number,
  height: number,
): { readonly map: MapView; readonly mapRows: number; readonly legend: readonly Line[] } => {
  const legend = legendOf(view, width).slice(0, height)
  const selectableLinks =
    legend.length === 0
      ? view.selectableLinks
      : view.selectableLinks.filter(({ selected }) => selected).map(link => ({ ...link, letter: null }))
  return { map: { ...view, selectableLinks }, mapRows: height - legend.length, legend }
}

interface MapMinimum {
  /** The lines of text that must fit on each card (default 1). */
  readonly minCardLines?: number
  /** Replaces the minimum height that follows from `minCardLines` and the legend. */
  readonly minPanelRows?: number | undefined
}

/** The map as a panel. It exceeds `maxRows` only for a legend below the map, or to fit `minCardLines`. */
export const clusterMapPanel = (
  view: MapView,
  maxRows: number,
  { minCardLines = 1, minPanelRows }: MapMinimum = {},
): Panel => ({
  heightRange: width => {
    const cardRowCount = countRowsOfCards(view)
    const textLinesPerCard = view.maxCardLines ?? DEFAULT_CARD_LINES
    const heightWithOneLineCards = minMapRows(view, width)
    const legibleHeight =
      heightWithOneLineCards + cardRowCount * Math.max(0, Math.min(textLinesPerCard, minCardLines) - 1)
    // The height that fits all text on every card. Message labels get two more rows for each gap between rows of cards,
    // and at least two in total.
    const fullHeight =
      heightWithOneLineCards + cardRowCount * (textLinesPerCard - 1) + 2 * Math.max(1, cardRowCount - 1)
    const legendRows = legendOf(view, width).length
    const legiblePanelRows = legibleHeight + legendRows
    const max = Math.max(legibleHeight, Math.min(fullHeight, maxRows)) + legendRows
    return { min: Math.min(max, minPanelRows ?? legiblePanelRows), max }
  },
  draw: (width, height, theme) => {
    const { map, mapRows, legend } = splitOffLegend(view, width, height)
    return [...drawMapMemoized(map, width, mapRows, theme), ...legend]
  },
  hitTest: (width, height, x, y) => {
    const { map, mapRows } = splitOffLegend(view, width, height)
    return hitTestMap(map, width, mapRows, x, y)
  },
  // A screen reader gets the same information from the story.
  describe: () => [],
})

import { isDeepStrictEqual } from 'node:util'
import type { Line } from '../line.ts'
import { memoizeLast } from '../memoize-last.ts'
import { stringWidth } from '../width.ts'
import { drawMap, hitTestMap } from './map.ts'
import type { MapView } from './map-view.ts'
import type { Panel } from './panel.ts'
import { countCardLevels, minMapRows } from './place-cards.ts'

/** The lines to allow for on a card if the view has no `maxCardLines`. */
const DEFAULT_CARD_LINES = 4
/**
 * With more selectable links than this, some are likely to share a line, so their letters are listed in a legend below
 * the map.
 */
const MAX_LETTERS_ON_LINES = 3

/** Memoized, because the map often stays unchanged for many frames while another panel is animating. */
const drawMapMemoized = memoizeLast(drawMap, isDeepStrictEqual)

const legendOf = ({ links }: MapView, width: number): readonly Line[] => {
  const entries = links.flatMap(({ letter, from, to }) =>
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

/** Divides the panel between the map and its legend. A letter that the legend lists is left off the map. */
const splitOffLegend = (
  view: MapView,
  width: number,
  height: number,
): { readonly map: MapView; readonly mapRows: number; readonly legend: readonly Line[] } => {
  const legend = legendOf(view, width).slice(0, height)
  const links = view.links.filter(({ letter }) => letter === null || legend.length === 0)
  return { map: { ...view, links }, mapRows: height - legend.length, legend }
}

/**
 * The map as a panel. It needs enough rows to show `minCardLines` lines of each card, and grows from there up to
 * `maxRows`, plus the legend of link letters. `reservedRows` overrides the minimum height that it asks for.
 */
export const mapPanel = (view: MapView, maxRows: number, reservedRows?: number, minCardLines = 1): Panel => ({
  heightRange: width => {
    const levels = countCardLevels(view)
    const lines = view.maxCardLines ?? DEFAULT_CARD_LINES
    const oneLineRows = minMapRows(view, width)
    const legibleRows = oneLineRows + levels * Math.max(0, Math.min(lines, minCardLines) - 1)
    // Room for all lines of the cards, plus a row on either side of a link for message labels.
    const fullRows = oneLineRows + levels * (lines - 1) + 2 * Math.max(1, levels - 1)
    const max = Math.max(legibleRows, Math.min(fullRows, maxRows))
    const legend = legendOf(view, width).length
    return { min: Math.min(max + legend, reservedRows ?? legibleRows + legend), max: max + legend }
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

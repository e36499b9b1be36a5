import { sum } from '../../kernel/sum.ts'
import { blankLine, type Line } from '../line.ts'
import { layoutOf, PAGE_TERMINAL_SIZE } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import type { HeightRange, Panel } from './panel.ts'

/** A panel with the rows that `layOutPanelStack` has given it. */
export interface PlacedPanel<P extends Panel = Panel> {
  readonly panel: P
  readonly top: number
  readonly height: number
}

/**
 * The height range of a stack of panels. The blank rows between them count only towards the maximum, because they are
 * dropped when room is short.
 */
export const panelStackHeightRange = (panels: readonly Panel[], width: number): HeightRange => {
  const ranges = panels.map(panel => panel.heightRange(width))
  return {
    min: sum(ranges.map(({ min }) => min)),
    max: sum(ranges.map(({ max }) => max)) + Math.max(0, ranges.length - 1),
  }
}

/** The height of the stage in an 80x24 terminal. The lessons' diagrams are designed to fit it. */
const DEFAULT_ROWS = layoutOf(PAGE_TERMINAL_SIZE).rows

interface HeightRequest<P extends Panel> extends Required<HeightRange> {
  readonly panel: P
  height: number
}

export const resolvedHeightRange = (panel: Panel, width: number): Required<HeightRange> => {
  const { min, max, ideal = Math.min(max, DEFAULT_ROWS) } = panel.heightRange(width)
  return { min, ideal: Math.max(min, ideal), max }
}

const heightRequestOf = <P extends Panel>(panel: P, width: number): HeightRequest<P> => {
  const range = resolvedHeightRange(panel, width)
  return { panel, ...range, height: range.min }
}

const byPriority = ({ panel: a }: HeightRequest<Panel>, { panel: b }: HeightRequest<Panel>): number =>
  Number(a.isOptional ?? false) - Number(b.isOptional ?? false) || (a.allocationOrder ?? 0) - (b.allocationOrder ?? 0)

/**
 * Returns the panels that fit in `rows`, most important first. The first panel is always included, even if it has to be
 * cropped. A panel with `isOptional` is included only if the required panels can still have their preferred (`ideal`)
 * heights.
 */
const selectFittingPanels = <P extends Panel>(
  requests: readonly HeightRequest<P>[],
  rows: number,
): readonly HeightRequest<P>[] => {
  const admitted: HeightRequest<P>[] = []
  for (const request of requests.toSorted(byPriority)) {
    const taken = admitted.map(({ panel, min, ideal }) =>
      request.panel.isOptional ? (panel.isOptional ? min : ideal) + 1 : min,
    )
    if (admitted.length === 0 || sum(taken) + request.min <= rows) admitted.push(request)
  }
  return admitted
}

/**
 * Shares out the rows among panels that stand one below the other, in the order of `panels`. Panels that do not fit are
 * left out.
 *
 * Each panel first gets its minimum height. If enough rows remain, a blank row goes between neighbours. The panels then
 * grow to their `ideal` heights, and finally to their maximums. In both rounds, the most important panel grows first.
 */
export const layOutPanelStack = <P extends Panel>(
  panels: readonly P[],
  width: number,
  rows: number,
): readonly PlacedPanel<P>[] => {
  const requests = panels.map(panel => heightRequestOf(panel, width))
  const fitting = selectFittingPanels(requests, rows)
  let spare = rows - sum(fitting.map(({ min }) => min))
  const gap = spare >= fitting.length - 1 ? 1 : 0
  spare -= gap * (fitting.length - 1)
  // Hand out the spare rows, most important panel first. Grow every panel to its `ideal` height before growing any
  // panel to its `max`.
  for (const target of ['ideal', 'max'] as const)
    for (const request of fitting) {
      const growth = Math.min(spare, Math.max(0, request[target] - request.height))
      request.height += growth
      spare -= growth
    }
  let top = 0
  return requests
    .filter(request => fitting.includes(request))
    .map(({ panel, height }) => {
      const placed = { panel, top, height }
      top += height + gap
      return placed
    })
}

/** Draws panels one below the other or, for a screen reader, returns their descriptions. */
export const drawPanelStack = (panels: readonly Panel[], width: number, rows: number, theme: Theme): Line[] => {
  if (theme.screenReader) return panels.flatMap(panel => panel.describe(theme))
  const lines: Line[] = []
  for (const { panel, top, height } of layOutPanelStack(panels, width, rows)) {
    while (lines.length < top) lines.push(blankLine)
    lines.push(...panel.draw(width, height, theme).slice(0, height))
  }
  return lines
}

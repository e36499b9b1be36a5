import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import type { SystemWire } from '#/engine/pictures/shapes/system.ts'
import { directionMaskAt, HORIZONTAL_MASK, VERTICAL_MASK } from '#/tui/stage/directions.ts'
import type { Point } from '#/tui/stage/map/free-space.ts'
import type { Canvas } from '#/tui/terminal/canvas.ts'
import type { Theme } from '#/tui/terminal/theme.ts'
import { stringWidth } from '#/tui/terminal/width.ts'
import { wireTextOf } from './blueprint.ts'
import type { DiagramLayout, PlacedWire } from './layout.ts'
import { ASCII_PATH, arrowheadOf, TROUBLE_SYMBOLS, toneOfWire, WIRE_LOOKS } from './symbols.ts'

interface WireCell extends Point {
  readonly bundle: PlacedWire['bundle']
  mask: number
  readonly wires: number[]
}

/** Every cell on the way through the wire's corners. */
const pathOf = ({ points }: PlacedWire): readonly Point[] => {
  let { x, y } = points[0]!
  const path = [{ x, y }]
  for (const corner of points)
    while (x !== corner.x || y !== corner.y) {
      x += Math.sign(corner.x - x)
      y += Math.sign(corner.y - y)
      path.push({ x, y })
    }
  return path
}

/** Where two bundles cross, only the vertical line is drawn, so that a crossing never looks like a junction. */
export const wireCellsOf: (layout: DiagramLayout) => readonly WireCell[] = memoizeWeakly(
  ({ wires, width }: DiagramLayout) => {
    const cells = new Map<number, WireCell>()
    for (const [wire, placed] of wires.entries()) {
      const steps = pathOf(placed)
      for (const [index, step] of steps.entries()) {
        const key = step.y * width + step.x
        const mask = index > 0 && index < steps.length - 1 ? directionMaskAt(steps, index) : HORIZONTAL_MASK
        const cell = cells.get(key)
        if (cell !== undefined && cell.bundle === placed.bundle) {
          cell.mask |= mask
          cell.wires.push(wire)
        } else if (cell === undefined || mask === VERTICAL_MASK)
          cells.set(key, { ...step, bundle: placed.bundle, mask, wires: [wire] })
      }
    }
    return [...cells.values()]
  },
)

const HEAVY_LINE_GLYPHS = ' ┃━┗┃┃┏┣━┛━┻┓┫┳╋'

const urgencyOf = ({ trouble, isEvidence, isOnPath }: SystemWire): number =>
  trouble ? 3 : isEvidence ? 2 : Number(isOnPath ?? false)

const glyphOf = (mask: number, wires: readonly SystemWire[], unicode: boolean): string => {
  const kind = wires.every(wire => wire.kind === wires[0]!.kind) ? wires[0]!.kind : 'call'
  const isHeavy = kind === 'call' && wires.some(({ isOnPath }) => isOnPath)
  if (!unicode && mask === HORIZONTAL_MASK) return isHeavy ? ASCII_PATH : WIRE_LOOKS[kind].ascii
  if (!unicode) return mask === VERTICAL_MASK ? '|' : '+'
  return (isHeavy ? HEAVY_LINE_GLYPHS : WIRE_LOOKS[kind].lines).charAt(mask)
}

/** The last of the points, and the direction along its row towards the others: 1 or -1. */
const endOf = (points: readonly Point[]): Point & { readonly inward: number } => {
  const { x, y } = points.at(-1)!
  return { x, y, inward: Math.sign(points.at(-2)!.x - x) }
}

/** Where wires share a cell, the most urgent gives it its colour. */
const drawLines = (canvas: Canvas, layout: DiagramLayout, wires: readonly SystemWire[], unicode: boolean): void => {
  for (const cell of wireCellsOf(layout)) {
    const sharing = cell.wires.map(index => wires[index]!)
    const mostUrgent = sharing.reduce((a, b) => (urgencyOf(b) > urgencyOf(a) ? b : a))
    canvas.text(cell.x, cell.y, glyphOf(cell.mask, sharing, unicode), toneOfWire(mostUrgent))
  }
}

const drawArrowhead = (canvas: Canvas, wire: SystemWire, placed: PlacedWire, unicode: boolean): void => {
  const { x, y, inward } = endOf(placed.startsAtHead ? placed.points.toReversed() : placed.points)
  canvas.text(x, y, arrowheadOf(wire.kind, inward < 0, unicode), toneOfWire(wire))
}

/** The mark of trouble stands at the wire's last point, or beside the arrowhead if that is there. The label follows. */
const drawLabel = (canvas: Canvas, wire: SystemWire, placed: PlacedWire, { detail }: DiagramLayout): void => {
  const { x, y, inward } = endOf(placed.points)
  const markX = placed.startsAtHead ? x : x + inward
  if (wire.trouble) canvas.text(markX, y, TROUBLE_SYMBOLS[wire.trouble], ['bad', 'strong'])
  const text = wireTextOf(wire, detail)
  const padding = ' '.repeat(detail.padding)
  const label = text && padding + text + padding
  const labelX = inward > 0 ? markX + 1 : markX - stringWidth(label)
  canvas.text(labelX, y, label, wire.isEvidence ? [toneOfWire(wire), 'strong'] : toneOfWire(wire))
}

/** The most urgent wire's marks are drawn last, so that nothing covers them. */
export const drawWires = (
  canvas: Canvas,
  layout: DiagramLayout,
  wires: readonly SystemWire[],
  { unicode }: Theme,
): void => {
  drawLines(canvas, layout, wires, unicode)
  const placedWires = wires.map((wire, index) => ({ wire, placed: layout.wires[index]! }))
  for (const { wire, placed } of placedWires.sort((a, b) => urgencyOf(a.wire) - urgencyOf(b.wire))) {
    drawArrowhead(canvas, wire, placed, unicode)
    drawLabel(canvas, wire, placed, layout)
  }
}

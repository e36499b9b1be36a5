import type { Canvas } from '../../canvas.ts'
import { prominenceOf, type Style } from '../../theme.ts'

/** A `Point` on the canvas, written as a pair. */
export type PointTuple = readonly [x: number, y: number]

/**
 * A line that joins the nodes of a diagram. `cells` lists its start, any waypoints and its end. Between two consecutive
 * entries, the line runs horizontally first and then vertically.
 */
export interface Connector {
  readonly cells: readonly PointTuple[]
  readonly style: Style
}

/**
 * The box-drawing characters, indexed by a bit mask of the cell's sides that a line touches: 1 up, 2 down, 4 left, 8
 * right.
 */
const JOINTS = ' │││─╯╮┤─╰╭├─┴┬┼'

const [UP, DOWN, LEFT, RIGHT] = [1, 2, 4, 8]

const sideBit = (dx: number, dy: number): number => (dy === 0 ? (dx < 0 ? LEFT : RIGHT) : dy < 0 ? UP : DOWN)

/**
 * Draws the connectors, with corners where they bend and joints where they meet. A cell that several connectors share
 * gets the most prominent of their styles.
 */
export const drawConnectors = (canvas: Canvas, connectors: readonly Connector[]): void => {
  const touched = new Map<string, number>()
  const touch = (x: number, y: number, added: number, style: Style): void => {
    const sides = (touched.get(`${x} ${y}`) ?? 0) | added
    touched.set(`${x} ${y}`, sides)
    canvas.text(x, y, JOINTS.charAt(sides), style)
  }
  for (const { cells, style } of connectors.toSorted((a, b) => prominenceOf(a.style) - prominenceOf(b.style))) {
    let [x, y] = cells[0]!
    for (const [toX, toY] of cells)
      while (x !== toX || y !== toY) {
        const dx = Math.sign(toX - x)
        const dy = dx === 0 ? Math.sign(toY - y) : 0
        touch(x, y, sideBit(dx, dy), style)
        x += dx
        y += dy
        touch(x, y, sideBit(-dx, -dy), style)
      }
  }
}

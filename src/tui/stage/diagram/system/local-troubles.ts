// A wire leaves a box in its first band. So a trouble that only the callers in a later band have gets a short wire of
// its own there, and the main wire stays healthy.
import type { SystemShape, SystemWire } from '../../../../engine/lab/panels/shapes/system.ts'
import { stringWidth } from '../../../terminal/width.ts'
import { boxesOverlap, type CellBox, oneRowBox } from '../../map/free-space.ts'
import type { BestLayout } from './best-layout.ts'
import { wireCellsOf } from './draw-wires.ts'
import { TROUBLE_SYMBOLS } from './symbols.ts'

export interface LocalTrouble extends CellBox {
  readonly wire: SystemWire
  readonly text: string
}

/** Those that find room to the right of their caller's box. */
export const localTroublesOf = (
  { parts, wires, places = [] }: SystemShape,
  layout: BestLayout,
): readonly LocalTrouble[] => {
  const found: LocalTrouble[] = []
  const boxOf = (id: string) => layout.boxes[parts.findIndex(part => part.id === id)]!
  for (const wire of layout.placeMode === 'bands' ? wires : []) {
    const y = layout.bandTops[places.findIndex(({ name }) => name === wire.troubleIn)]
    if (wire.trouble === undefined || y === undefined || y <= boxOf(wire.from).y) continue
    const [from, to] = [boxOf(wire.from), boxOf(wire.to)]
    const x = from.x + from.width
    const obstacles = [...layout.boxes, ...found, ...wireCellsOf(layout).map(cell => oneRowBox(cell))]
    const row = { x, y, width: layout.width - x, height: 1 }
    const room = Math.min(row.width, ...obstacles.filter(box => boxesOverlap(box, row)).map(box => box.x - x))
    const head = `${TROUBLE_SYMBOLS[wire.trouble]}▶`
    const named = `─${head} ${to.name}`
    const text =
      room > head.length && to.x === x + room && boxesOverlap(to, row)
        ? head.padStart(room, '─')
        : [...(wire.label ? [`${named}, ${wire.label}`] : []), named].find(each => stringWidth(each) < room)
    if (text) found.push({ ...row, width: stringWidth(text), wire, text })
  }
  return found
}

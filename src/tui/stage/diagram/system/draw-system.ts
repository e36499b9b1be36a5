import type { SystemPlace, SystemShape } from '../../../../engine/lab/panels/shapes/system.ts'
import { Canvas, drawLine } from '../../../terminal/canvas.ts'
import { type Line, line } from '../../../terminal/line.ts'
import type { Theme } from '../../../terminal/theme.ts'
import type { BestLayout } from './best-layout.ts'
import { drawBox } from './box.ts'
import { drawWires } from './draw-wires.ts'
import type { DiagramLayout } from './layout.ts'
import { LEGEND_ROWS, legendOf, placeLegend } from './legend.ts'
import { localTroublesOf } from './local-troubles.ts'

const drawBands = (canvas: Canvas, layout: DiagramLayout, places: readonly SystemPlace[], { unicode }: Theme): void => {
  for (const [band, top] of layout.bandTops.entries()) {
    const { name = '', note = '', isCutOff } = places[band] ?? {}
    // What lies in the band without a place can still be reached.
    const isWall = band < places.length && (isCutOff || places[band - 1]?.isCutOff)
    canvas.text(0, top - 1, ''.padEnd(layout.width, isWall ? '╳ ' : unicode ? '┈' : '_'), isWall ? 'bad' : 'blue')
    const rows = (layout.bandTops[band + 1] ?? layout.height + 1) - 1 - top
    const texts = [
      line(name, ['blue', 'strong']),
      ...(note && layout.detail.factWidth > 0 ? [line(note, isCutOff ? ['bad', 'strong'] : 'dim')] : []),
    ]
    const y = top + Number(band === 0 && rows > texts.length)
    for (const [index, text] of texts.entries()) drawLine(canvas, 0, y + index, text)
  }
}

export const drawSystem = (shape: SystemShape, layout: BestLayout, theme: Theme): Line[] => {
  const canvas = new Canvas(layout.size.columns, Math.min(layout.size.rows, layout.height + LEGEND_ROWS), theme)
  if (layout.placeMode === 'bands') drawBands(canvas, layout, shape.places ?? [], theme)
  const local = localTroublesOf(shape, layout)
  const wires = shape.wires.map(wire =>
    local.some(each => each.wire === wire)
      ? { ...wire, trouble: undefined, label: undefined, isEvidence: false }
      : wire,
  )
  drawWires(canvas, layout, wires, theme)
  for (const { x, y, text } of local) canvas.text(x, y, text, ['bad', 'strong'])
  const abbreviations = shape.parts.flatMap((part, index) =>
    drawBox(canvas, part, layout.boxes[index]!, layout.bandTops, theme),
  )
  const legend = placeLegend(legendOf(shape, layout.detail, abbreviations, theme.unicode), layout, local)
  for (const [index, row] of legend?.rows.entries() ?? []) drawLine(canvas, legend!.x, legend!.y + index, row)
  return canvas.lines()
}

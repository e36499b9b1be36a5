import type { Canvas } from '../../terminal/canvas.ts'
import type { Line } from '../../terminal/line.ts'
import { stringWidth } from '../../terminal/width.ts'

export const drawLine = (canvas: Canvas, x: number, y: number, line: Line): void => {
  let column = x
  for (const { text, style } of line) {
    canvas.text(column, y, text, style)
    column += stringWidth(text)
  }
}

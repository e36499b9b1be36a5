import type { TextShape } from '../../../lab/panels/shapes/text.ts'
import { type Line, truncateLine } from '../../line.ts'
import { wrapText } from '../../wrap-text.ts'
import type { Panel } from '../panel.ts'
import { textSpanOfLabel } from './label.ts'

/**
 * Draws lines of text, wrapped to the width. If the shape has a description (`alt`), its lines are ASCII art. Wrapping
 * would ruin the art, so it is cut off instead, and a screen reader gets the description.
 */
export const textPanel = ({ lines, alt }: TextShape): Panel => {
  const spans = lines.map(labels => labels.map(textSpanOfLabel))
  const rowsAt = (width: number): readonly Line[] =>
    alt === undefined ? spans.flatMap(text => wrapText(text, width)) : spans
  return {
    heightRange: width => {
      const { length } = rowsAt(width)
      return { min: length, max: length }
    },
    draw: (width, height, theme) =>
      rowsAt(width)
        .slice(0, height)
        .map(row => truncateLine(row, width, theme)),
    describe: () => (alt === undefined ? spans : [[textSpanOfLabel({ text: alt })]]),
  }
}

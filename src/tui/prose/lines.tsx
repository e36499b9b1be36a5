import type { ReactNode } from 'react'
import { type Line, lineWidth, paintLines } from '../line.ts'
import { PaintedRows } from '../terminal/rows.tsx'
import { useTheme } from './styled-text.tsx'

/** Shows text that is already wrapped, one line to a row. */
export const Lines = ({ lines }: { readonly lines: readonly Line[] }): ReactNode => (
  <PaintedRows
    rows={paintLines(lines, useTheme())}
    width={Math.max(1, ...lines.map(lineWidth))}
    height={lines.length}
  />
)

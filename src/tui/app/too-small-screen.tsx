import { Box } from 'ink'
import type { ReactNode } from 'react'
import { blankLine, clipLine, line } from '../terminal/line.ts'
import type { Size } from '../terminal/size.ts'
import { wrapToWidth, wrapWidthOf } from '../terminal/wrap-text.ts'
import { Lines } from '../widgets/prose/lines.tsx'
import { isShortPane, MIN_PANEL_SIZE, MIN_TERMINAL_SIZE } from '../widgets/screen/layout.ts'
import { fitsPanel } from './current-screen.ts'
import type { AppModel } from './model.ts'

const describeSize = ({ columns, rows }: Size): string => `${columns} columns and ${rows} rows`

const describeNeed = (model: AppModel): string => {
  const { columns, rows } = model.terminalSize
  const orPanel = fitsPanel(model) ? `, or ${describeSize(MIN_PANEL_SIZE)}` : ''
  const remedy =
    columns < MIN_TERMINAL_SIZE.columns
      ? 'Make the window larger'
      : "Make the window larger, or drag the top edge of your editor's panel up"
  return `This screen needs ${describeSize(MIN_TERMINAL_SIZE)}${orPanel}, and has ${columns}x${rows}. ${remedy}; nothing is lost.`
}

const MAX_COLUMNS = 76

export const TooSmallScreen = ({ model }: { readonly model: AppModel }): ReactNode => {
  const { size, theme, screens, course } = model
  const keys = [
    ...(screens.length > 1 ? [['esc', 'back']] : []),
    ...(isShortPane(model) && course.exercises.length > 0 ? [['e', 'exercises, which fit here']] : []),
    ['q', 'quit'],
  ].flatMap(([key = '', label]) => [...line(key, 'key'), ...line(` ${label}   `)])
  const columns = wrapWidthOf(Math.min(size.columns, MAX_COLUMNS), theme)
  const lines = [...wrapToWidth(describeNeed(model), columns), blankLine, clipLine(keys, size.columns)].slice(
    0,
    size.rows,
  )
  return (
    <Box width={size.columns} height={size.rows} alignItems="center" justifyContent="center" overflow="hidden">
      <Lines lines={lines} />
    </Box>
  )
}

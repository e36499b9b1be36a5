import { type Line, line } from '../terminal/line.ts'
import type { Panel } from './panel.ts'

export const rowsPanel = (rows: readonly Line[]): Panel => ({
  heightRange: () => ({ min: rows.length, max: rows.length }),
  draw: (_, height) =>
    rows.length <= height
      ? rows
      : [...rows.slice(0, height - 1), line(`and ${rows.length - height + 1} more lines`, 'dim')],
  describe: () => rows,
})

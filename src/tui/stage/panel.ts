import type { Line } from '../line.ts'
import type { Theme } from '../theme.ts'

/** The range of heights that a panel asks for, in rows. */
export interface HeightRange {
  /** With fewer rows the panel is not useful. */
  readonly min: number
  /**
   * The panel gets this many rows before a panel of a later rank grows (default: `max`, capped at the stage's height at
   * 80x24).
   */
  readonly ideal?: number
  /** More rows would show nothing more. Infinite for a panel that takes whatever is left. */
  readonly max: number
}

/** Anything that can be shown on the stage. */
export interface Panel {
  /**
   * Set if the page can do without this panel. It then appears only if the required panels can have their ideal height.
   */
  readonly isExtra?: boolean
  /** Panels get their rows in ascending order of rank (default 0), and then from the top. */
  readonly rank?: number
  heightRange(width: number): HeightRange
  /** Returns at most `height` lines of at most `width` columns, even if that is less than the panel asked for. */
  draw(width: number, height: number, theme: Theme): readonly Line[]
  /** The id of whatever `draw` puts at this cell, or null. Omitted if the panel has nothing to click on. */
  hitTest?(width: number, height: number, x: number, y: number): string | null
  /** The panel's content as sentences, for a screen reader. */
  describe(theme: Theme): readonly Line[]
}

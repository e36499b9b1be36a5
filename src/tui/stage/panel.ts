import type { Line } from '../terminal/line.ts'
import type { Theme } from '../terminal/theme.ts'

/** All heights are in rows. */
export interface HeightRange {
  /** The smallest height at which the panel is useful. */
  readonly min: number
  /**
   * The preferred height, raised to `min` if it is less. Every panel gets its preferred height before any panel grows
   * further. The default is the smaller of `max` and `DEFAULT_ROWS`.
   */
  readonly ideal?: number
  /** The most rows that the panel can use. Infinite for a panel that takes whatever is left. */
  readonly max: number
}

/**
 * A rectangular part of the stage, such as the map, the story or a chart. It says which heights suit it, and then draws
 * itself at the height that it is given. Panels can nest: a lab's picture is a panel that stacks a smaller panel for
 * each of its shapes.
 */
export interface Panel {
  /** An optional panel appears only if the mandatory panels can have their ideal height. */
  readonly isOptional?: boolean
  /** When height is shared out, the lowest number is served first, and among equals the upper panel. Default 0. */
  readonly allocationOrder?: number
  /** How many rows beyond its minimum the panel needs in order to fold none of its rows away. Default 0. */
  readonly rowsToUnfold?: number
  heightRange(width: number): HeightRange
  /** Returns at most `height` lines of at most `width` columns, even if that is less than the panel asked for. */
  draw(width: number, height: number, theme: Theme): readonly Line[]
  /** The id of whatever `draw` puts at this cell, or null. Omitted if the panel has nothing to click on. */
  hitTest?(width: number, height: number, x: number, y: number): string | null
  /** The panel's content as sentences, for a screen reader. */
  describe(theme: Theme): readonly Line[]
}

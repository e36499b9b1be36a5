import type { Label } from '../label.ts'

/** The content of one place in a grid: a cell of the body, or the head of a row or a column. */
export interface GridCell extends Label {
  /**
   * Draws the text on a solid background. This marks data, such as a log entry, as opposed to a remark such as "on its
   * way".
   */
  readonly filled?: boolean | undefined
  /** With `filled`: draws a dashed outline instead, for data that is not final, such as an uncommitted entry. */
  readonly tentative?: boolean | undefined
  /** A second line, which moves beside the first if there are too few rows. An empty one still reserves its space. */
  readonly detail?: Label | undefined
}

/**
 * One row of a `GridShape`. `head` is drawn at its left, and `cells` has an entry for each column, undefined where it
 * is empty.
 */
export interface GridRow {
  readonly head: GridCell
  readonly cells: readonly (GridCell | undefined)[]
  /** Drawn to the right of the row, or below it if there is no room. */
  readonly note?: Label | undefined
  /**
   * True draws a box around the row's cells, with `note` as its label. False draws none but reserves the space, so that
   * nothing moves when a box appears. Undefined reserves nothing.
   */
  readonly framed?: boolean | undefined
  /** An arrow down to the next row and one back up, each with a label. */
  readonly exchange?: { readonly down: GridCell; readonly up: GridCell } | undefined
}

/** Rows and columns of cells. Columns are counted from 0. */
export interface GridShape {
  readonly kind: 'grid'
  /** The text in the top left corner, which says what the columns are, such as `index`. */
  readonly corner?: string | undefined
  readonly columns: readonly GridCell[]
  readonly rows: readonly GridRow[]
  /**
   * A box around the columns with these indexes, to draw attention to them, with a label below. If `columns` is empty,
   * only the label is shown, but the box's space is still reserved.
   */
  readonly frame?: { readonly columns: readonly number[]; readonly label: Label } | undefined
  /** A vertical line to the right of column `after`. The label says what lies to its left. */
  readonly divider?: { readonly after: number; readonly label: Label } | undefined
  /**
   * Set if the columns are in order, like a log. They then scroll instead of wrapping.
   *
   * `focus` is the index of the column to keep in view. It defaults to the first of `frame.columns`, or else to the
   * last column. `earlier` and `later` count the columns that exist before and after those in `columns`.
   */
  readonly sequence?: { readonly focus?: number; readonly earlier?: number; readonly later?: number } | undefined
  /**
   * Minimum widths of the row heads, the cells and the notes, where there is room, so that columns stay in place while
   * their contents change.
   */
  readonly headWidth?: number | undefined
  readonly cellWidth?: number | undefined
  readonly noteWidth?: number | undefined
}

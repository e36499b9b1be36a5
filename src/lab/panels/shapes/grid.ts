import type { Label } from '../label.ts'

/** The content of one place in a grid: a cell of the body, or the head of a row or a column. */
export interface GridCell extends Label {
  /** Draws the text on a solid background, which sets data such as a log entry apart from remarks. */
  readonly filled?: boolean | undefined
  /** Draws a `filled` cell with a dashed outline and no background, for data such as an uncommitted entry. */
  readonly tentative?: boolean | undefined
  /** A second line of text, or a suffix if the panel is short of rows. An empty text still reserves the space. */
  readonly detail?: Label | undefined
}

/** One row of a `GridShape`. `head` is the row header, and `cells` has an entry for each column. */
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
  /** A request to the next row and its response, drawn as two labelled arrows between the rows. */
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
   * Set if the columns form a sequence, like a log. They then scroll instead of shrinking to fit. `focus` is the column
   * to keep in view (default: the first boxed by `frame`, or else the last). `earlier` and `later` count the columns
   * that are left out before and after `columns`.
   */
  readonly sequence?: { readonly focus?: number; readonly earlier?: number; readonly later?: number } | undefined
  /** `headWidth`, `cellWidth` and `noteWidth` are minimums, where there is room, so that columns stay in place. */
  readonly headWidth?: number | undefined
  readonly cellWidth?: number | undefined
  readonly noteWidth?: number | undefined
}

// The diagram above the list of steps and parts, the changes of the selected one, and the week. Where only two of
// these fit side by side, the changes take the place of the list, so that the results stay in sight.
import { MAX_ABOUT_LENGTH, STEP_ROWS } from '#/design/briefs/open/subject.ts'
import { blankLine, joinColumns, type Line } from '#/tui/terminal/line.ts'
import { joinWithBlankRows } from '#/tui/widgets/prose/line-blocks.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import { bodyColumnsOf } from '#/tui/widgets/screen/layout.ts'
import type { DesignState } from '../design-state.ts'
import { type Body, padRows, underHeading, writerFor } from '../page.ts'
import { DIAGRAM_ROWS, drawAside, drawBoardHeading, hasRoomForDiagram, hasRoomForWeek } from './board-parts.ts'
import { describeFocus, drawChangeList } from './change-list.ts'
import { drawOpenDiagram } from './open-diagram.ts'
import { drawSubjectList } from './subject-list.ts'
import { drawWeek, weekColumnsOf } from './week-table.ts'

const PANE_COLUMNS = { min: 34, max: 46 }
const GAP = 2
/** The title and all the changes of a step. */
const CHANGE_ROWS = 1 + Object.keys(STEP_ROWS).length
const MAX_LIST_ROWS = 22
/** What the diagram of a dozen parts needs for boxes with all their facts. */
const AMPLE_DIAGRAM_ROWS = 13

const describeForScreenReader = (state: DesignState, context: ScreenContext, rows: number): readonly Line[] => {
  const { theme, size } = context
  return [
    ...(state.focus.row === null
      ? [...drawOpenDiagram(state, context, rows), ...drawSubjectList(state, size, theme)]
      : drawChangeList(state, size, theme)),
    describeFocus(state),
    ...drawWeek(state, rows, theme),
  ]
}

const drawThreePanes = (state: DesignState, context: ScreenContext, width: number, rows: number): readonly Line[] => {
  const { theme } = context
  const weekColumns = weekColumnsOf(state)
  const changes = padRows(drawChangeList(state, { columns: width, rows: CHANGE_ROWS }, theme), CHANGE_ROWS)
  const week = drawWeek(state, rows, theme)
  const aside = drawAside(state, context, weekColumns, rows - week.length - 1)
  const panes = [
    { lines: drawSubjectList(state, { columns: width, rows }, theme), width },
    { lines: [...changes, blankLine, ...writerFor(context, width).wrap(describeFocus(state))].slice(0, rows), width },
    { lines: joinWithBlankRows([week, aside]), width: weekColumns },
  ]
  return padRows(joinColumns(panes, theme, GAP), rows)
}

const drawTwoPanes = (state: DesignState, context: ScreenContext, rows: number): readonly Line[] => {
  const { theme, size } = context
  const hasWeek = hasRoomForWeek(state, context)
  const width = Math.min(PANE_COLUMNS.max, bodyColumnsOf(size) - (hasWeek ? weekColumnsOf(state) + GAP : 0))
  const list = (state.focus.row === null ? drawSubjectList : drawChangeList)(state, { columns: width, rows }, theme)
  const week = hasWeek ? [{ lines: drawWeek(state, rows, theme), width: weekColumnsOf(state) }] : []
  return padRows(joinColumns([{ lines: list, width }, ...week], theme, GAP), rows)
}

/** How the rows under the heading are divided. The panes have `paneRows`, and the diagram gets what is left. */
type BoardLayout =
  | { readonly kind: 'three panes'; readonly paneRows: number; readonly paneColumns: number }
  | { readonly kind: 'two panes' | 'no diagram'; readonly paneRows: number; readonly aboutRows: number }

/** The blank row above the text about the selected change, and the last row of that text, which is seldom full. */
const ROWS_AROUND_ABOUT = 2

const layOutBoard = (state: DesignState, context: ScreenContext, rows: number): BoardLayout => {
  const columns = bodyColumnsOf(context.size)
  const rowsUnderDiagram = (total: number): number => Math.min(MAX_LIST_ROWS, total - AMPLE_DIAGRAM_ROWS)
  const paneColumns = Math.min(PANE_COLUMNS.max, Math.floor((columns - weekColumnsOf(state) - 2 * GAP) / 2))
  const middlePaneRows = CHANGE_ROWS + ROWS_AROUND_ABOUT + MAX_ABOUT_LENGTH / paneColumns
  if (paneColumns >= PANE_COLUMNS.min && rowsUnderDiagram(rows) >= middlePaneRows)
    return { kind: 'three panes', paneRows: rowsUnderDiagram(rows), paneColumns }
  const aboutRows = Math.ceil(MAX_ABOUT_LENGTH / columns)
  const spare = rows - aboutRows
  if (!hasRoomForDiagram(context)) return { kind: 'no diagram', paneRows: spare, aboutRows }
  const rowsUnderSmallestDiagram = spare - DIAGRAM_ROWS.least - 1
  const paneRows = Math.max(Math.min(CHANGE_ROWS, rowsUnderSmallestDiagram), rowsUnderDiagram(spare))
  return { kind: 'two panes', paneRows, aboutRows }
}

export const drawOpenBoard = (state: DesignState, context: ScreenContext): Body =>
  underHeading(drawBoardHeading(state, context), context, rows => {
    if (context.theme.screenReader) return describeForScreenReader(state, context, rows)
    const layout = layOutBoard(state, context, rows)
    const { paneRows } = layout
    if (layout.kind === 'three panes')
      return [
        ...drawOpenDiagram(state, context, rows - paneRows),
        ...drawThreePanes(state, context, layout.paneColumns, paneRows),
      ]
    return [
      ...(layout.kind === 'two panes' ? drawOpenDiagram(state, context, rows - layout.aboutRows - paneRows) : []),
      ...drawTwoPanes(state, context, paneRows),
      ...padRows(writerFor(context, Infinity).wrap(describeFocus(state)), layout.aboutRows),
    ]
  })

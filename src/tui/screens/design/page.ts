// What the screens of briefs and of own designs share: writing a page, scrolling it, and fitting it to the terminal.
import type { SystemShape } from '../../../engine/lab/panels/shapes/system.ts'
import { systemPanel } from '../../stage/diagram/system/system-panel.ts'
import { blankLine, type Line, line, truncateLine } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Style } from '../../terminal/theme.ts'
import { wrapAfterPrefix, wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { describeIdleKey, type PressedKey } from '../../widgets/keymap.ts'
import { countUsedRows } from '../../widgets/prose/line-blocks.ts'
import { withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { bodyColumnsOf, layoutOf } from '../../widgets/screen/layout.ts'
import { scrollWindowOf } from '../../widgets/screen/scroll.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'

export const LABEL_COLUMNS = 15
const MAX_COLUMNS = 100

export const writerFor = ({ size, theme }: ScreenContext, maxColumns = MAX_COLUMNS) => {
  const columns = wrapWidthOf(Math.min(maxColumns, bodyColumnsOf(size)), theme)
  const after = (prefix: Line, text: string, style: Style = 'plain'): Line[] =>
    wrapAfterPrefix(prefix, line(text, style), columns)
  return {
    after,
    wrap: (text: Line): Line[] => wrapToWidth(text, columns),
    paragraph: (text: string, style: Style = 'plain'): Line[] => (text ? wrapToWidth(line(text, style), columns) : []),
    labelled: (label: string, text: string, style: Style = 'dim'): Line[] =>
      after(line(`${label} `.padEnd(LABEL_COLUMNS), style), text),
  }
}

export const padRows = (lines: readonly Line[], rows: number): readonly Line[] => [
  ...lines,
  ...Array.from({ length: rows - lines.length }, () => blankLine),
]

/** Without the blank rows at its end. */
export const drawDiagram = (system: SystemShape, { size, theme }: ScreenContext, rows: number): readonly Line[] => {
  const panel = systemPanel(system)
  const lines = theme.screenReader ? panel.describe(theme) : panel.draw(bodyColumnsOf(size), rows, theme)
  return lines.slice(0, countUsedRows(lines))
}

/** What a screen shows between its title and its keys. */
export interface Body {
  readonly subtitle?: Line | undefined
  readonly lines: readonly Line[]
}

/** A picture needs every row, so its heading begins in the blank row under the title, if there is one. */
export const underHeading = (
  heading: readonly Line[],
  { size, theme }: ScreenContext,
  draw: (rows: number) => readonly Line[],
): Body => {
  const { paneTopRow, rows } = layoutOf(size)
  const subtitle = paneTopRow > 1 && !theme.screenReader ? heading[0] : undefined
  const rest = heading.slice(subtitle ? 1 : 0)
  return { subtitle, lines: [...rest, ...draw(rows - rest.length)] }
}

export const fitToScreen = (lines: readonly Line[], { size, theme }: ScreenContext): readonly Line[] =>
  lines.map(row => {
    const clean = row.flatMap(({ text, style }) => line(sanitizeLine(text), style))
    return theme.screenReader ? clean : truncateLine(clean, bodyColumnsOf(size), theme)
  })

export const describeScrollEnd = (key: PressedKey): string => {
  const id = withViKeys(key.id)
  if (['up', 'pageup', 'home'].includes(id)) return 'This is the top of the page.'
  return ['down', 'pagedown', 'end'].includes(id) ? 'This is the end of the page.' : describeIdleKey(key)
}

/** Scrolls a page, or says why the key does not. */
export const onPageKey = <State extends { readonly scrolledRows: number }>(
  state: State,
  page: readonly Line[] | null,
  key: PressedKey,
  context: ScreenContext,
): ScreenTransition<State> => {
  const { topAfterKey } = scrollWindowOf(page ?? [], context, state.scrolledRows)
  const scrolledRows = topAfterKey(key.id)
  return scrolledRows === topAfterKey('')
    ? { state, notice: describeScrollEnd(key) }
    : { state: { ...state, scrolledRows } }
}

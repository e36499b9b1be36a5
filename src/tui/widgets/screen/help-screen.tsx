import type { ReactNode } from 'react'
import { sum } from '../../../engine/kernel/sum.ts'
import { joinColumns, type Line, line, lineWidth } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { wrapAfterPrefix } from '../../terminal/wrap-text.ts'
import type { PressedKey } from '../keymap.ts'
import type { ScreenComponentProps, ScreenContext } from './context.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from './definition.ts'
import type { KeyHint } from './keys.tsx'
import { bodyColumnsOf, layoutOf } from './layout.ts'
import { Screen } from './screen.tsx'
import { type ScrollWindow, scrollWindowOf } from './scroll.ts'
import type { ScreenTransition } from './transition.ts'

export interface HelpState {
  readonly own: readonly KeyHint[]
  readonly general: readonly KeyHint[]
  readonly scrolledRows: number
}

const sectionLines = (heading: string, hints: readonly KeyHint[], columns: number): readonly Line[] => {
  const keyColumns = 2 + Math.max(...hints.map(({ key }) => key.length))
  const rows = hints.flatMap(({ key, label }) =>
    wrapAfterPrefix(line(key.padEnd(keyColumns), 'key'), line(sanitizeLine(label)), columns),
  )
  return rows.length === 0 ? [] : [line(heading, 'dim'), ...rows]
}

/** Each section gets columns of its own if there is room. Otherwise they share as many as fit, and may scroll. */
const windowOf = ({ own, general, scrolledRows }: HelpState, context: ScreenContext): ScrollWindow => {
  const { size, theme } = context
  const columns = bodyColumnsOf(size)
  const { rows } = layoutOf(size)
  const sections = [sectionLines('On this screen', own, columns), sectionLines('Getting around', general, columns)]
  const cut = (lines: readonly Line[], height: number): readonly (readonly Line[])[] =>
    lines.length === 0 ? [] : [lines.slice(0, height), ...cut(lines.slice(height), height)]
  const list = sections.flat()
  const shared = [4, 3, 2].map(count => cut(list, Math.max(rows, Math.ceil(list.length / count))))
  const fitting = [sections.flatMap(lines => cut(lines, rows)), ...shared]
    .map(parts => parts.map(lines => ({ lines, width: Math.max(...lines.map(lineWidth)) + 1 })))
    .find(parts => sum(parts.map(({ width }) => width + 1)) - 2 <= columns)
  return scrollWindowOf(fitting && !theme.screenReader ? joinColumns(fitting, theme) : list, context, scrolledRows)
}

const onHelpKey = (
  state: HelpState,
  { id, action }: PressedKey,
  context: ScreenContext,
): ScreenTransition<HelpState> => {
  const { isAtEnd, topAfterKey } = windowOf(state, context)
  if (id === 'left' || action === 'previous' || (action === 'next' && isAtEnd)) return { state, leaves: 'back' }
  const scrolledRows = topAfterKey(action === 'next' ? 'down' : id)
  return scrolledRows === state.scrolledRows
    ? { state, notice: 'To use these keys, first go back with esc.' }
    : { state: { ...state, scrolledRows } }
}

const HelpScreen = ({ context, state }: ScreenComponentProps<HelpState>): ReactNode => {
  const { lines, keys, isAtEnd } = windowOf(state, context)
  const hints = [{ key: 'esc', label: 'back' }, ...keys]
  return (
    <Screen
      context={context}
      title="Keys"
      fullWidthLines={lines}
      commonKeyHints={hints}
      readsOn={!isAtEnd}
      hasHelp={false}
    />
  )
}

export const helpDefinition: Define<HelpState> = (state, context) => ({
  keys: { scopes: ['text'], onKey: key => onHelpKey(state, key, context) },
  ticking: null,
  paging: null,
  cursor: null,
  help: () => helpOfScreenWith(context),
  viewport: { ...PAGE_VIEWPORT, fitsShortPane: true },
  view: () => <HelpScreen context={context} state={state} />,
})

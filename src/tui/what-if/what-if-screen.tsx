import type { ReactNode } from 'react'
import { SCALES } from '../../kernel/units.ts'
import { isPlaying } from '../../player/playback-state.ts'
import { type Line, line } from '../line.ts'
import { joinWithBlankRows } from '../prose/line-blocks.ts'
import { Lines } from '../prose/lines.tsx'
import { StyledText } from '../prose/styled-text.tsx'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import type { Size } from '../size.ts'
import type { Theme } from '../theme.ts'
import { wrapToWidth, wrapWidthOf } from '../wrap-text.ts'
import { comparisonLines } from './comparison-lines.ts'
import { outcomeListLines } from './outcome-list.ts'
import { rowLines } from './row-lines.ts'
import { nextViewOf } from './what-if-keys.ts'
import { drawWhatIfStage } from './what-if-stage.ts'
import { AND_ALSO, chosenRowOf, type OpenWhatIf, TIME, type WhatIfState } from './what-if-state.ts'

/** A blank row, a heading and five values. */
const MIN_LIST_ROWS = 7

const wordLines = (state: OpenWhatIf, { columns, rows }: Size, theme: Theme): readonly Line[] => {
  const { nextAnswer, refusedValue, view } = state
  const sentence = rowLines(state, columns, theme)
  // Beside the story, the comparison has all the room.
  const row = view === 'story' ? undefined : chosenRowOf(state)
  const room = rows - sentence.length - 1
  const compared = comparisonLines(state, { columns, rows: room - (row ? MIN_LIST_ROWS : 0) }, theme)
  const outdated = compared.map(text => text.map(span => ({ ...span, style: 'dim' as const })))
  const current = nextAnswer === null ? compared : theme.screenReader ? [] : outdated
  const comparison = refusedValue === null ? current : wrapToWidth(line(`${refusedValue}.`, 'bad'), columns)
  const list = row ? outcomeListLines(state, row, { columns, rows: room - comparison.length - 1 }, theme) : []
  return joinWithBlankRows([sentence, comparison, list])
}

const keyHintsOf = (state: OpenWhatIf, context: ScreenContext): readonly KeyHint[] => {
  const { cursor, answer, origin } = state
  const sideways =
    cursor === AND_ALSO
      ? { key: '→', label: 'add a change' }
      : { key: '← →', label: cursor === TIME ? 'step' : 'change' }
  return [
    { key: '↑ ↓', label: 'choose', priority: 4 },
    { ...sideways, priority: 5 },
    { key: 'space', label: isPlaying(answer.run) ? 'pause' : 'play', priority: 2 },
    { key: 'tab', label: nextViewOf(state, context).label, priority: layoutOf(context.size).isSideBySide ? 1 : 6 },
    { key: 'esc', label: origin.page ? 'back to the page' : 'back', short: 'back', priority: 3 },
    { key: '?', label: 'help' },
  ]
}

const UNIT_NAMES: { readonly [symbol: string]: string } = {
  ms: 'milliseconds',
  s: 'seconds',
  min: 'minutes',
  h: 'hours',
}

/** The keys that only some rows have. */
const rowHintsOf = (state: OpenWhatIf): readonly KeyHint[] => {
  const { typed, draft, kept } = state
  const unit = chosenRowOf(state)?.parameter?.unit
  if (typed && unit)
    return SCALES[unit]
      .filter(scale => scale !== typed.scale)
      .slice(0, 2)
      .map(({ symbol }) => ({ key: symbol.toLowerCase().slice(0, 3), label: UNIT_NAMES[symbol] ?? symbol }))
  return [
    ...(unit ? [{ key: '0-9', label: 'type any value', short: 'type' }] : []),
    ...(draft || kept.length > 0 ? [{ key: 'u', label: 'take the change back', short: 'undo' }] : []),
  ]
}

export const WhatIfScreen = ({ context, state }: ScreenComponentProps<WhatIfState>): ReactNode => {
  const { size, theme } = context
  const { title, page } = state.origin
  const frame = {
    context,
    title: `What if…  ${sanitizeLine(title)}`,
    indicator: <StyledText style="dim">{page ? `from page ${page.number}` : ''}</StyledText>,
  }
  if (state.phase === 'opening')
    return (
      <Screen
        {...frame}
        commonKeyHints={[
          { key: '', label: 'Simulating...' },
          { key: 'esc', label: 'back' },
        ]}
      />
    )
  const layout = layoutOf(size)
  const columns = wrapWidthOf(layout.proseColumns, theme)
  return (
    <Screen
      {...frame}
      prose={rows => (
        <Lines
          lines={wordLines(state, { columns, rows: theme.screenReader ? Number.POSITIVE_INFINITY : rows }, theme)}
        />
      )}
      stage={rows => drawWhatIfStage(state, { ...layout, rows }, theme)}
      screenReaderGetsFullStage
      readingHints={rowHintsOf(state)}
      commonKeyHints={keyHintsOf(state, context)}
    />
  )
}

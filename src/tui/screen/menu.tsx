import { Box } from 'ink'
import SelectInput from 'ink-select-input'
import type { ReactNode } from 'react'
import { StyledText, useTheme } from '../prose/styled-text.tsx'

export interface MenuEntry {
  /** Identifies the entry in a `MenuMessage`. */
  readonly value: string
  readonly label: string
  /** Dimmed text after the label, such as the progress in a track. */
  readonly suffix?: string
  /** Whether this is the last entry of its group, so that a blank row follows. */
  readonly endsGroup?: boolean
}

/** Menu entries that each have an `about` text. The pane beside the menu shows that of the highlighted entry. */
export type DescribedMenuEntries = readonly (MenuEntry & { readonly about: string })[]

/** What a `Menu` sends when the arrows move to an entry (`highlighted`) or enter picks it (`chosen`). */
export type MenuMessage = { readonly type: 'highlighted' | 'chosen'; readonly value: string }

interface MenuProps {
  readonly entries: readonly MenuEntry[]
  readonly highlightedValue: string
  readonly rows: number
  readonly send: (message: MenuMessage) => void
}

const Pointer = ({ isSelected = false }: { readonly isSelected?: boolean }): ReactNode => {
  const { glyph, screenReader } = useTheme()
  // A screen reader needs no pointer, because the pane beside a menu gives the highlighted entry's name and
  // description.
  if (screenReader) return null
  return (
    <Box flexShrink={0}>
      <StyledText style="accent">{isSelected ? `${glyph.pointer} ` : '  '}</StyledText>
    </Box>
  )
}

const Entry = (props: { readonly isSelected?: boolean; readonly label: string }): ReactNode => {
  // ink-select-input passes every field of an item as a prop.
  const { isSelected = false, label, suffix, endsGroup } = props as typeof props & MenuEntry
  return (
    <Box columnGap={1} height={endsGroup ? 2 : 1} flexShrink={0} overflow="hidden">
      <StyledText style={isSelected ? 'strong' : 'plain'}>{label}</StyledText>
      {suffix === undefined ? null : <StyledText style="dim">{suffix}</StyledText>}
    </Box>
  )
}

/** Drops the blank rows between groups if they do not fit. */
const fitGroupGaps = (entries: readonly MenuEntry[], rows: number): readonly MenuEntry[] =>
  entries.length + entries.filter(({ endsGroup }) => endsGroup).length <= rows
    ? entries
    : entries.map(entry => ({ ...entry, endsGroup: false }))

/** A list to choose from with the arrows and enter. It calls `send` when an entry is highlighted or chosen. */
export const Menu = ({ entries, highlightedValue, rows, send }: MenuProps): ReactNode => {
  // In an empty list ink-select-input passes undefined, despite its types.
  const notify =
    (type: MenuMessage['type']) =>
    (entry: MenuEntry | undefined): void => {
      if (entry !== undefined) send({ type, value: entry.value })
    }
  return (
    <SelectInput
      // Remount when the entries or the height change, because the cursor could otherwise fall outside the list.
      key={[rows, ...entries.map(({ value }) => value)].join('\n')}
      items={[...fitGroupGaps(entries, rows)]}
      initialIndex={Math.max(
        0,
        entries.findIndex(({ value }) => value === highlightedValue),
      )}
      limit={rows}
      indicatorComponent={Pointer}
      itemComponent={Entry}
      onHighlight={notify('highlighted')}
      onSelect={notify('chosen')}
    />
  )
}

import { commandMenuItemsFor, type SelectableMapItem } from '../../lab/session/command-menu.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { FINDING_PHRASES } from '../../lab/story/default-sentences.ts'
import { type Line, line } from '../line.ts'
import { choiceLines } from '../prose/choices.ts'
import { joinWithBlankRows, type LineBlock } from '../prose/line-blocks.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Layout, Size } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { wrapAfterPrefix, wrapToWidth, wrapWidthOf } from '../wrap-text.ts'
import { labelsOnFindingMenuPage } from './finding-search.ts'
import { COMMANDS_PER_MENU_PAGE, currentCommandMenuPage, type SandboxState } from './sandbox-state.ts'

const nameOf = (session: LabSession, selection: SelectableMapItem): string => {
  if (selection.type === 'node') return selection.node
  if (selection.type === 'link') return `the link ${selection.from} to ${selection.to}`
  const message = session.messagesInFlight.find(flight => flight.message.id === selection.message)?.message
  return message === undefined ? 'a message' : `${message.info.label}, from ${message.from} to ${message.to}`
}

const describeNodeState = (session: LabSession, selection: SelectableMapItem): readonly string[] => {
  if (selection.type !== 'node') return []
  const { role, facts } = session.view(selection.node)
  return [role, ...facts.slice(0, 2).map(({ label, value }) => `${label}: ${value}`)]
}

const keySequenceOf = (index: number): string =>
  index < COMMANDS_PER_MENU_PAGE
    ? `  ${index + 1} `
    : `${'0 '.repeat(Math.floor(index / COMMANDS_PER_MENU_PAGE))}${(index % COMMANDS_PER_MENU_PAGE) + 1} `

const MORE: Line = [...line('0 ', 'key'), ...line('more')]

const selectionMenuLines = (
  state: SandboxState,
  selection: SelectableMapItem,
  { columns, rows }: Size,
  { glyph }: Theme,
): LineBlock => {
  const { session } = state.run
  const { choices, pageCount } = currentCommandMenuPage(state)
  const name = line(sanitizeLine(nameOf(session, selection)), 'strong')
  const facts = describeNodeState(session, selection).map(sanitizeLine).join(', ')
  const heading = wrapAfterPrefix(
    line(`${glyph.pointer} `, 'strong'),
    facts === '' ? name : [...name, ...line(`\n${facts}`, 'dim')],
    columns,
  )
  // The keys 1 to 9 choose a command on the current page, and 0 turns the page. If there is room, the menu lists all
  // pages at once. The second page's commands are then labelled with the keys to press: `0 1`, `0 2` and so on.
  const allPages = joinWithBlankRows([
    heading,
    commandMenuItemsFor(session, selection).flatMap(({ label }, index) =>
      wrapAfterPrefix(line(keySequenceOf(index), 'key'), line(label), columns),
    ),
  ])
  if (pageCount > 1 && state.menuPage === 0 && allPages.length <= rows) return allPages
  const page = choiceLines({ options: choices.map(({ label }) => label), compact: true }, columns)
  return joinWithBlankRows([heading, pageCount > 1 ? [...page, MORE] : page])
}

/** The text that replaces the sandbox's controls during a search, a selection or a demo. Null at other times. */
export const sandboxProseLines = (state: SandboxState, layout: Layout, theme: Theme): LineBlock | null => {
  const { mode, selection, demo, run } = state
  const columns = wrapWidthOf(layout.proseColumns, theme)
  const paragraphs = (...texts: readonly Line[]): LineBlock =>
    joinWithBlankRows(texts.map(text => wrapToWidth(text, columns)))
  if (mode.kind === 'finding-menu')
    return joinWithBlankRows([
      [line('The nearest run in which', 'strong')],
      [...choiceLines({ options: labelsOnFindingMenuPage(mode.page), compact: true }, columns), MORE],
    ])
  if (mode.kind === 'searching')
    return paragraphs(
      line(`Looking for a run in which ${FINDING_PHRASES[mode.job.finding]}`, 'strong'),
      line(mode.status),
    )
  if (selection !== null) return selectionMenuLines(state, selection, { columns, rows: layout.rows }, theme)
  if (demo === undefined || run.session.canUndo) return null
  return paragraphs(line(demo.title, 'title'), line(demo.about), line(demo.hint))
}

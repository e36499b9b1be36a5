import { Box } from 'ink'
import { type ReactNode, useMemo } from 'react'
import { commandMenuItemsFor, type SelectableMapItem } from '../../lab/session/command-menu.ts'
import { lightCone } from '../../lab/session/light-cone.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { FINDING_PHRASES } from '../../lab/story/default-sentences.ts'
import { paintLines } from '../line.ts'
import { Choices } from '../prose/choices.tsx'
import { HangingIndent } from '../prose/prose.tsx'
import { StyledText, useTheme } from '../prose/styled-text.tsx'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import type { Size } from '../screen/layout.ts'
import { layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import { sequenceDiagramViewOfRun } from '../stage/diagrams-of-run.ts'
import { drawStage, storyViewOf, useDrawableRun } from '../stage/stage.ts'
import { drawStoryWithSequenceDiagram } from '../stage/story-panel.ts'
import type { StoryView } from '../stage/story-rows.ts'
import { tabHints } from '../stage/tab-cycle.ts'
import { PaintedRows } from '../terminal/rows.tsx'
import { drawSandboxControls, sandboxFooterKeyHints } from './controls.ts'
import { DemoProse } from './demo-prose.tsx'
import { labelsOnFindingMenuPage, type SandboxSearchMode } from './finding-search.ts'
import { sandboxStageOptions, tabKeyDestinationInSandbox } from './sandbox-stage.ts'
import { COMMANDS_PER_MENU_PAGE, currentCommandMenuPage, type SandboxState } from './sandbox-state.ts'
import { drawSweep } from './sweep.ts'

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

/**
 * How many rows are above the list of commands: one for the selection's name, up to three for a machine's state, and a
 * blank one.
 */
const ROWS_ABOVE_COMMANDS = 5

const keySequenceOf = (index: number): string =>
  index < COMMANDS_PER_MENU_PAGE
    ? `  ${index + 1} `
    : `${'0 '.repeat(Math.floor(index / COMMANDS_PER_MENU_PAGE))}${(index % COMMANDS_PER_MENU_PAGE) + 1} `

const SelectionMenu = ({
  state,
  selection,
  rows,
}: {
  readonly state: SandboxState
  readonly selection: SelectableMapItem
  readonly rows: number
}): ReactNode => {
  const { glyph } = useTheme()
  const { session } = state.run
  const { choices, pageCount } = currentCommandMenuPage(state)
  const facts = describeNodeState(session, selection).map(sanitizeLine).join(', ')
  const all = commandMenuItemsFor(session, selection)
  // The keys 1 to 9 choose a command on the current page, and 0 turns the page. If there is room, the menu lists all
  // pages at once. The second page's commands are then labelled with the keys to press: `0 1`, `0 2` and so on.
  const showsAllPages = pageCount > 1 && state.menuPage === 0 && all.length + ROWS_ABOVE_COMMANDS <= rows
  return (
    <Box flexDirection="column" rowGap={1}>
      <Box flexDirection="column">
        <StyledText style="strong">{`${glyph.pointer} ${sanitizeLine(nameOf(session, selection))}`}</StyledText>
        {facts === '' ? null : (
          <HangingIndent marker={<StyledText>{'  '}</StyledText>}>
            <StyledText style="dim">{facts}</StyledText>
          </HangingIndent>
        )}
      </Box>
      {showsAllPages ? (
        <Box flexDirection="column">
          {all.map(({ label }, index) => (
            <HangingIndent key={label} marker={<StyledText style="key">{keySequenceOf(index)}</StyledText>}>
              <StyledText>{label}</StyledText>
            </HangingIndent>
          ))}
        </Box>
      ) : (
        <Box flexDirection="column">
          <Choices options={choices.map(({ label }) => label)} chosen={[]} compact />
          {pageCount > 1 ? (
            <HangingIndent marker={<StyledText style="key">{'0 '}</StyledText>}>
              <StyledText>more</StyledText>
            </HangingIndent>
          ) : null}
        </Box>
      )}
    </Box>
  )
}

/** Keeps the story's current line and its possible causes and effects, by the happened-before relation. */
const filterByCausality = (story: StoryView, session: LabSession): StoryView => {
  const line = story.lines[story.current]
  if (line === undefined) return story
  const { past, future } = lightCone(session.trace, line.index)
  const lines = story.lines.filter(({ index }) => index === line.index || past.has(index) || future.has(index))
  return { ...story, title: 'causes and effects only (l: all)', lines, current: lines.indexOf(line) }
}

const modeKeyHints = (state: SandboxState, size: Size): readonly KeyHint[] => {
  const { run, selection, mode, counterfactual } = state
  const { session } = run
  if (mode.kind === 'finding-menu') return [{ key: '0-9', label: 'choose' }]
  if (mode.kind === 'searching') return [{ key: '*', label: 'stop looking' }]
  if (mode.kind === 'sweep') return [{ key: '%', label: 'back to this run' }]
  if (mode.kind === 'selecting-by-letter') return [{ key: 'a-z', label: 'pick by letter' }]
  if (counterfactual !== null)
    return [
      { key: 'v', label: 'the whole run again' },
      { key: '↑ ↓', label: 'leave out another' },
    ]
  if (selection !== null)
    return [
      { key: `1-${currentCommandMenuPage(state).choices.length}`, label: 'do it' },
      { key: '↑ ↓', label: 'choose another' },
      { key: '← →', label: 'messages, links, machines' },
    ]
  return sandboxFooterKeyHints(session, size)
}

/** The hints for the sandbox's tools, such as the seed sweep and sharing. The footer drops those that do not fit. */
const toolKeyHints = ({ run, isStoryCausallyFiltered }: SandboxState): readonly KeyHint[] => [
  ...(isStoryCausallyFiltered ? [{ key: 'l', label: 'all lines' }] : []),
  ...(run.session.commands.length > 0 ? [{ key: 'v', label: 'without fault' }] : []),
  { key: 'f', label: 'letters' },
  { key: '%', label: 'many runs' },
  { key: '*', label: 'find a run' },
  { key: 'y', label: 'share' },
  ...(isStoryCausallyFiltered ? [] : [{ key: 'l', label: 'causes' }]),
]

/** The hints in the footer's bottom row. */
const commonKeyHintsOf = (state: SandboxState, context: ScreenContext): readonly KeyHint[] => {
  const { run, selection, mode, counterfactual, stageMode } = state
  const keysControlRun = selection === null && (mode.kind === 'normal' || mode.kind === 'sweep')
  const isOriginalRun = counterfactual === null
  return [
    ...(keysControlRun
      ? [
          { key: 'enter', label: 'choose' },
          { key: 'space', label: run.playing ? 'stop' : 'run' },
          { key: '← →', label: 'step' },
          { key: 'u', label: 'undo' },
        ]
      : []),
    {
      key: 'esc',
      label: keysControlRun && mode.kind === 'normal' && isOriginalRun && stageMode === 'default' ? 'leave' : 'close',
    },
    ...(keysControlRun && isOriginalRun ? toolKeyHints(state) : []),
    ...tabHints(tabKeyDestinationInSandbox(state, context), stageMode, layoutOf(context.size).isSideBySide),
    { key: '?', label: 'more' },
  ]
}

/** Shows either the menu of findings to search for, such as a stale read, or the progress of the search. */
const FindingSearchPane = ({ search }: { readonly search: SandboxSearchMode }): ReactNode => (
  <Box flexDirection="column" rowGap={1}>
    {search.kind === 'finding-menu' ? (
      <>
        <StyledText style="strong">The nearest run in which</StyledText>
        <Box flexDirection="column">
          <Choices options={labelsOnFindingMenuPage(search.page)} chosen={[]} compact />
          <HangingIndent marker={<StyledText style="key">{'0 '}</StyledText>}>
            <StyledText>more</StyledText>
          </HangingIndent>
        </Box>
      </>
    ) : (
      <>
        <StyledText style="strong">{`Looking for a run in which ${FINDING_PHRASES[search.job.finding]}`}</StyledText>
        <StyledText>{search.status}</StyledText>
      </>
    )}
  </Box>
)

/** The sandbox: a cluster in which the learner can inject any fault. */
export const SandboxScreen = ({ context, state }: ScreenComponentProps<SandboxState>): ReactNode => {
  const { run, selection, mode, isStoryCausallyFiltered, stageMode } = state
  const { session } = run
  const { size, theme } = context
  const layout = useMemo(() => layoutOf(size), [size])
  const visible = useDrawableRun(run)
  const commonKeyHints = commonKeyHintsOf(state, context)
  const common = { context, title: `Sandbox  ${session.lab.title}`, keys: modeKeyHints(state, size), commonKeyHints }
  const isFullWidth =
    mode.kind !== 'sweep' &&
    stageMode === 'timeline' &&
    (layout.isSideBySide || context.focus === 'stage') &&
    !theme.screenReader
  const rows = useMemo(() => {
    if (mode.kind === 'sweep') return drawSweep(mode, layout, theme)
    const fullStory = storyViewOf(visible)
    const story = isStoryCausallyFiltered ? filterByCausality(fullStory, session) : fullStory
    if (isFullWidth)
      return drawStoryWithSequenceDiagram(
        story,
        sequenceDiagramViewOfRun(visible),
        size.columns - 2,
        layout.rows,
        theme,
      )
    return drawStage(visible, layout, theme, {
      story,
      ...sandboxStageOptions(visible, { stageMode, selection, mode, isStoryCausallyFiltered }, layout),
    })
  }, [visible, session, layout, size, theme, selection, mode, isStoryCausallyFiltered, stageMode, isFullWidth])
  const { lab, commandLog, settings } = session
  const controls = useMemo(
    () => paintLines(drawSandboxControls({ lab, commandLog, settings }, size, theme), theme),
    [lab, commandLog, settings, size, theme],
  )
  if (isFullWidth) return <Screen {...common} fullWidthLines={rows} />
  return (
    <Screen
      {...common}
      prose={
        mode.kind === 'finding-menu' || mode.kind === 'searching' ? (
          <FindingSearchPane search={mode} />
        ) : selection === null && state.demo !== undefined && !session.canUndo ? (
          <DemoProse demo={state.demo} />
        ) : selection === null ? (
          <PaintedRows rows={controls} width={layout.proseColumns} height={controls.length} />
        ) : (
          <SelectionMenu state={state} selection={selection} rows={layout.rows} />
        )
      }
      stage={rows}
    />
  )
}

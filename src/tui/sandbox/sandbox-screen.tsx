import { type ReactNode, useMemo } from 'react'
import { lightCone } from '../../lab/session/light-cone.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { Lines } from '../prose/lines.tsx'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import type { Size } from '../screen/layout.ts'
import { layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import { sequenceDiagramViewOfRun } from '../stage/diagrams-of-run.ts'
import { canPause } from '../stage/lab-keys.ts'
import { drawStage, storyViewOf, useDrawableRun } from '../stage/stage.ts'
import { drawStoryWithSequenceDiagram } from '../stage/story-panel.ts'
import type { StoryView } from '../stage/story-rows.ts'
import { tabHints } from '../stage/tab-cycle.ts'
import { drawSandboxControls, sandboxFooterKeyHints } from './controls.ts'
import { sandboxProseLines } from './sandbox-prose.ts'
import { sandboxStageOptions, tabKeyDestinationInSandbox } from './sandbox-stage.ts'
import { currentCommandMenuPage, type SandboxState } from './sandbox-state.ts'
import { drawSweep } from './sweep.ts'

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
          { key: 'space', label: run.playing && canPause(run) ? 'pause' : 'play' },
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
    () => drawSandboxControls({ lab, commandLog, settings }, size, theme),
    [lab, commandLog, settings, size, theme],
  )
  if (isFullWidth) return <Screen {...common} fullWidthLines={rows} />
  return (
    <Screen {...common} prose={<Lines lines={sandboxProseLines(state, layout, theme) ?? controls} />} stage={rows} />
  )
}

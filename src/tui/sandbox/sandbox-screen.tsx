import { type ReactNode, useMemo } from 'react'
import { lightCone } from '../../lab/session/light-cone.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { canPause } from '../../player/lab-keys.ts'
import { isPlaying } from '../../player/playback-state.ts'
import { line } from '../line.ts'
import { Lines } from '../prose/lines.tsx'
import { StyledText, useTheme } from '../prose/styled-text.tsx'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenComponentProps, ScreenContext } from '../screen/context.ts'
import type { KeyHint } from '../screen/keys.tsx'
import { bodyColumnsOf, layoutOf } from '../screen/layout.ts'
import { progressGlyphsOf } from '../screen/progress-marks.ts'
import { Screen } from '../screen/screen.tsx'
import { sequenceDiagramViewOfRun } from '../stage/diagrams-of-run.ts'
import { drawStage, storyViewOf, useDrawableRun } from '../stage/stage.ts'
import { storyPanel } from '../stage/story-panel.ts'
import type { StoryView } from '../stage/story-rows.ts'
import { tabHints } from '../stage/tab-cycle.ts'
import { describePlayback, drawTimeBar } from '../stage/time-bar.ts'
import { currentExperimentOf, type Experiments } from './experiments.ts'
import { menuItemsOf } from './menus.ts'
import { sandboxProseLines } from './sandbox-prose.ts'
import { sandboxStageOptions, tabKeyDestinationInSandbox } from './sandbox-stage.ts'
import type { SandboxState } from './sandbox-state.ts'
import { drawSweep } from './sweep.ts'

/** Keeps the story's current line and its possible causes and effects, by the happened-before relation. */
const filterByCausality = (story: StoryView, session: LabSession): StoryView => {
  const current = story.lines[story.current]
  if (current === undefined) return story
  const { past, future } = lightCone(session.trace, current.index)
  const lines = story.lines.filter(({ index }) => index === current.index || past.has(index) || future.has(index))
  return { ...story, title: 'causes and effects only (esc: all)', lines, current: lines.indexOf(current) }
}

const CLOSE: KeyHint = { key: 'esc', label: 'close' }

const modeKeyHints = (state: SandboxState): readonly KeyHint[] | null => {
  const { selection, mode } = state
  if (mode.kind === 'searching') return [{ key: 'esc', label: 'stop looking' }]
  if (mode.kind === 'sweep') return [{ key: 'esc', label: 'back to this run' }]
  if (mode.kind === 'selecting-by-letter') return [{ key: 'a-z', label: 'pick by letter' }, CLOSE]
  if (menuItemsOf(state) !== null)
    return [
      { key: '↑ ↓', label: 'choose' },
      { key: 'enter', label: 'do it' },
      ...(selection === null ? [] : [{ key: '← →', label: 'pick another' }]),
      CLOSE,
    ]
  return null
}

/** The one key that helps most just now. */
const experimentKeyHint = ({ experiments }: SandboxState): KeyHint => {
  const goal = currentExperimentOf(experiments)
  const isDone = goal !== undefined && experiments.doneIds.includes(goal.id)
  if (isDone && experiments.goals.length > 1) return { key: '>', label: 'next task' }
  return goal?.tips.length && !isDone ? { key: 't', label: 'tip' } : { key: 'u', label: 'undo' }
}

const runKeyHints = (state: SandboxState, context: ScreenContext): readonly KeyHint[] => {
  const { run, stageMode } = state
  return [
    { key: 'enter', label: 'all actions', short: 'actions' },
    { key: 'space', label: isPlaying(run) && canPause(run) ? 'pause' : 'let time pass', short: 'play' },
    { ...experimentKeyHint(state), priority: 1 },
    ...(run.session.commands.length > 0 ? [{ key: '&', label: 'what if?', priority: 0 }] : []),
    ...tabHints(tabKeyDestinationInSandbox(state, context), stageMode, layoutOf(context.size).isSideBySide),
  ]
}

const ExperimentDots = ({ goals, doneIds }: Experiments): ReactNode => {
  const theme = useTheme()
  const glyphs = progressGlyphsOf(theme)
  const dots = goals.map(({ id }) => (doneIds.includes(id) ? glyphs.finished : glyphs.new)).join('')
  return theme.screenReader ? null : <StyledText style="dim">{dots}</StyledText>
}

export const SandboxScreen = ({ context, state }: ScreenComponentProps<SandboxState>): ReactNode => {
  const { run, selection, mode, isStoryCausallyFiltered, stageMode, showList } = state
  const { session } = run
  const { size, theme } = context
  const layout = useMemo(() => layoutOf(size), [size])
  const visible = useDrawableRun(run)
  const leavesOut = sanitizeLine(session.lab.definition.leavesOut ?? '')
  const common = {
    context,
    title: `Sandbox: ${session.lab.title}`,
    ...(leavesOut && layout.isSideBySide && { subtitle: line(leavesOut, 'dim') }),
    indicator: <ExperimentDots {...state.experiments} />,
    commonKeyHints: modeKeyHints(state) ?? runKeyHints(state, context),
  }
  const isFullWidth =
    mode.kind !== 'sweep' &&
    stageMode === 'timeline' &&
    (layout.isSideBySide || context.focus === 'stage') &&
    !theme.screenReader
  const status = describePlayback(run) ?? 'your move'
  // biome-ignore lint/correctness/useExhaustiveDependencies: `run` changes with every tick, even if nothing visible does
  const timeBar = useMemo(
    () => [...line('  '), ...drawTimeBar(run, status, layout.stageColumns, theme)],
    [visible, status, layout, theme],
  )
  const rows = useMemo(() => {
    if (mode.kind === 'sweep') return drawSweep(mode, layout, theme)
    const fullStory = storyViewOf(visible)
    const story = isStoryCausallyFiltered ? filterByCausality(fullStory, session) : fullStory
    if (isFullWidth)
      return storyPanel(story, sequenceDiagramViewOfRun(visible)).draw(bodyColumnsOf(size), layout.rows, theme)
    return drawStage(visible, layout, theme, {
      // The title of a filtered story says how to get the whole one back, so the bar must not replace it.
      ...(isStoryCausallyFiltered ? { story } : { story: { ...story, nowUs: null }, timeBar }),
      ...sandboxStageOptions(visible, { showList, stageMode, selection, mode, isStoryCausallyFiltered }, layout),
    })
  }, [
    visible,
    session,
    layout,
    size,
    theme,
    selection,
    mode,
    isStoryCausallyFiltered,
    stageMode,
    showList,
    isFullWidth,
    timeBar,
  ])
  if (isFullWidth) return <Screen {...common} fullWidthLines={rows} />
  // A small screen has no row under its title, so the line goes below the words.
  const aside = leavesOut && !layout.isSideBySide && context.focus === 'prose' ? leavesOut : null
  const prose = (freeRows: number): ReactNode => (
    <Lines lines={sandboxProseLines(state, aside ? { ...layout, rows: freeRows } : layout, theme)} />
  )
  return <Screen {...common} aside={aside} prose={prose} stage={rows} />
}

import { isDeepStrictEqual } from 'node:util'
import { formatUsAsSeconds } from '../../kernel/time.ts'
import { restartsRunWhenPressed } from '../../lab/definition/restarts-run.ts'
import { scriptLetterOf } from '../../lab/definition/screen-letter.ts'
import type { Command } from '../../lab/language/command.ts'
import { commandMenuItemsFor, type SelectableMapItem } from '../../lab/session/command-menu.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { issueMove, onLabKey, type RunAfterKeyPress } from '../../player/lab-keys.ts'
import { isSteady } from '../../player/playback.ts'
import { isPlaying } from '../../player/playback-state.ts'
import { pauseStageRun, type StageRun, withDirection } from '../../player/stage-run.ts'
import { editState } from '../edit-state.ts'
import type { PressedKey } from '../keymap.ts'
import { cursorAfterKey } from '../prose/list.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import type { ScreenTransition } from '../screen/transition.ts'
import { applyRunControlAction } from '../stage/run-controls.ts'
import { inShownOrder } from '../stage/value-order.ts'
import { currentExperimentOf, experimentsOf } from './experiments.ts'
import { createSearchMode, seekToFinding } from './finding-search.ts'
import { isLetterOfLab, menuItemsOf, type SandboxMenuItem, switchesInSandbox } from './menus.ts'
import {
  demoDirectionOf,
  initialSandboxState,
  NORMAL_SANDBOX_MODE,
  type SandboxState,
  sandboxDirectionOf,
  selectableItems,
  selectableItemsByLetter,
  turnExperiment,
  withExperimentJudged,
} from './sandbox-state.ts'
import { createSweepMode, hasLateSwitch } from './sweep.ts'

type SandboxTransition = ScreenTransition<SandboxState> & { readonly opensWhatIf?: boolean }

const change = (
  state: SandboxState,
  fields: Partial<SandboxState>,
  notice: string | null = null,
): SandboxTransition => ({
  state: { ...state, ...fields },
  notice,
})

const applyRunAfterKeyPress = (state: SandboxState, { run, notice }: RunAfterKeyPress): SandboxTransition =>
  change(state, { run, selection: validSelection(state.selection, run) }, notice)

/** Drops a selection that no longer exists, such as a message that has arrived. A menu is only for a paused run. */
const validSelection = (selection: SelectableMapItem | null, run: StageRun): SelectableMapItem | null =>
  selection !== null &&
  !isPlaying(run) &&
  selectableItems(run).some(candidate => isDeepStrictEqual(candidate, selection))
    ? selection
    : null

/** A move takes over from a demo that is still playing, at the moment that is on the screen. */
const takeOver = ({ run, experiments }: SandboxState): StageRun =>
  run.direction.kind === 'sandbox' ? run : withDirection(run, sandboxDirectionOf(experiments))

const MOVED_AT_STOP = 'That move came at the next stop. To act earlier, first step back with ←.'

const pressSandboxLabKey = (state: SandboxState, typed: string): SandboxTransition => {
  const letter = scriptLetterOf(state.run.session.lab, typed)
  if (letter === undefined) return { state }
  const run = takeOver(state)
  const knob = run.session.lab.knobs.find(({ key }) => key === letter)
  if (knob && !switchesInSandbox(run.session).includes(knob))
    return { state, notice: `"${knob.label}" cannot be changed in the sandbox.` }
  const pressed = onLabKey(run, letter)
  if (pressed.run === run && pressed.notice === undefined) return { state }
  const hasJumped = isPlaying(run) && !isSteady(run) && pressed.run.session.moves.length > run.session.moves.length
  const notice = hasJumped ? MOVED_AT_STOP : (pressed.notice ?? describeSwitch(pressed.run.session, letter))
  return applyRunAfterKeyPress(state, { ...pressed, ...(notice && { notice }) })
}

const moveSelection = (state: SandboxState, delta: 1 | -1): SandboxTransition => {
  const all = selectableItems(state.run)
  const index = all.findIndex(candidate => isDeepStrictEqual(candidate, state.selection))
  const next = all[(index + delta + all.length) % all.length]
  return change(state, { selection: next ?? null, cursor: null })
}

const search = (state: SandboxState, index: number): SandboxTransition => {
  const mode = createSearchMode(index, state.run.session)
  const run = seekToFinding(state.run, mode.job.finding)
  if (run === null) return change(state, { mode })
  const notice = `It happens in this run, at ${formatUsAsSeconds(run.session.nowUs)} s.`
  return change(state, { mode: NORMAL_SANDBOX_MODE, run }, notice)
}

/** The menu stays open after a switch, which may have more values to step through. */
const chooseAction = (
  state: SandboxState,
  index: number,
  { key: id = '', action }: SandboxMenuItem,
): SandboxTransition => {
  const closed = { ...state, mode: NORMAL_SANDBOX_MODE }
  if (id === '' && action === undefined) return moveSelection({ ...closed, run: pauseStageRun(state.run) }, 1)
  const { lab } = state.run.session
  if (lab.knobs.some(({ key }) => key === scriptLetterOf(lab, id)))
    return pressSandboxLabKey({ ...state, cursor: index }, id)
  return onRunKey(closed, { id, action })
}

const choose = (state: SandboxState, index: number, item: SandboxMenuItem): SandboxTransition => {
  if (state.mode.kind === 'finding-menu') return search(state, index)
  if (state.selection === null) return chooseAction(state, index, item)
  const { command } = commandMenuItemsFor(state.run.session, state.selection)[index]!
  return applyRunAfterKeyPress({ ...state, selection: null }, issueMove(takeOver(state), command.do))
}

/** A lab's key for one of these acts on whatever is selected, instead of on its usual target. */
const AIMED_VERBS: readonly Command['verb'][] = ['crash', 'restart', 'pause', 'resume', 'cut']

/** Whether the command cannot be mistaken for one that acts on the selection, or does act on it. */
const agreesWithSelection = (command: Command, selection: SelectableMapItem, { clients }: LabSession): boolean => {
  const node = selection.type === 'node' ? selection.node : null
  if (command.verb === 'request') return node === null || !clients.includes(node) || command.clients.includes(node)
  return command.verb === 'heal' || ('nodes' in command && isDeepStrictEqual(command.nodes, [node]))
}

/** Null if the key does what it does without a selection. */
const aimLabKey = (state: SandboxState, selection: SelectableMapItem, id: string): SandboxTransition | null => {
  const { session } = state.run
  const key = session.lab.keys.find(({ letter }) => letter === scriptLetterOf(session.lab, id))
  if (key === undefined || key.commands.every(command => agreesWithSelection(command.do, selection, session)))
    return null
  const verb = AIMED_VERBS.find(aimed => key.commands.every(command => command.do.verb === aimed))
  const items = commandMenuItemsFor(session, selection)
  const index = items.findIndex(({ command }) => command.do.verb === verb)
  if (index >= 0) return choose(state, index, items[index]!)
  return { state, notice: `"${id}" cannot act on the selection. Choose from the list, or press esc first.` }
}

const onMenuKey = (state: SandboxState, { id, action }: PressedKey): SandboxTransition | null => {
  const items = menuItemsOf(state)
  if (items === null) return null
  const cursor = cursorAfterKey(id, state.cursor, items.length)
  if (cursor !== null) return change(state, { cursor })
  const index = action === 'next' ? (state.cursor ?? -1) : items.findIndex(({ key }) => key === id)
  const item = items[index]
  if (item !== undefined) return choose(state, index, item)
  if (action === 'next') return { state, notice: 'Choose with ↑ ↓ first, or press a number.' }
  if (state.selection === null) return null
  if (action === 'left' || action === 'right') return moveSelection(state, action === 'right' ? 1 : -1)
  return aimLabKey(state, state.selection, id)
}

const hasMenu = (state: SandboxState): boolean => menuItemsOf(state) !== null

export const onSandboxKey = (
  state: SandboxState,
  key: PressedKey,
  { focus, size, theme }: ScreenContext,
): SandboxTransition => {
  const showsOnlyStage = focus === 'stage' && !layoutOf(size).isSideBySide && !theme.screenReader
  // Ignore a digit while a small screen hides the menu. Otherwise the learner would choose an entry without seeing it.
  const isDigitForHiddenMenu = showsOnlyStage && hasMenu(state) && /^[0-9]$/.test(key.id)
  const pressed = isDigitForHiddenMenu ? { state } : (onMenuKey(state, key) ?? onModeKey(state, key))
  const transition = { ...pressed, state: withExperimentJudged(pressed.state) }
  if (transition.state.mode.kind === 'selecting-by-letter') return { ...transition, focus: 'stage' }
  if (!hasMenu(transition.state)) return transition
  return editState<SandboxTransition>(transition, draft => {
    draft.focus = 'prose'
    // The timeline would cover the menu, so return to the sandbox's usual panels.
    if (draft.state.stageMode === 'timeline') draft.state.stageMode = 'default'
  })
}

const onModeKey = (state: SandboxState, key: PressedKey): SandboxTransition => {
  switch (state.mode.kind) {
    case 'sweep':
      if (key.action === 'sweep' || key.action === 'leave') return change(state, { mode: NORMAL_SANDBOX_MODE })
      return onModeKey({ ...state, mode: NORMAL_SANDBOX_MODE }, key)
    case 'actions':
      if (key.action === 'leave') return change(state, { mode: NORMAL_SANDBOX_MODE })
      return onModeKey({ ...state, mode: NORMAL_SANDBOX_MODE }, key)
    case 'finding-menu':
    case 'searching':
      if (key.action !== 'search-for-finding' && key.action !== 'leave') return { state }
      return change(state, { mode: NORMAL_SANDBOX_MODE })
    case 'selecting-by-letter':
      return change(state, {
        mode: NORMAL_SANDBOX_MODE,
        selection: selectableItemsByLetter(state.run).get(key.id) ?? state.selection,
        cursor: null,
      })
    case 'normal':
      return onRunKey(state, key)
  }
}

/** A demo that keeps its script plays to its moment again. Any other run starts afresh, for the learner's moves. */
const restart = (state: SandboxState): SandboxTransition => {
  const { run, demo, experiments } = state
  if (demo && experiments.goals.length > 0)
    return change(initialSandboxState(run.session.lab, {}, null, experimentsOf(experiments.goals)), {})
  const direction = demo && run.script.length > 0 ? demoDirectionOf(demo, run.session.lab) : takeOver(state).direction
  const restarted = applyRunControlAction(withDirection(run, direction), 'restart')
  return applyRunAfterKeyPress(state, restarted)
}

const noticeIfAllDone = ({ experiments: { goals, doneIds } }: SandboxState): string | null =>
  doneIds.length === goals.length ? 'You have done every task. Press enter for more ways to break it.' : null

const showNextTip = (state: SandboxState): SandboxTransition => {
  const { experiments } = state
  const count = currentExperimentOf(experiments)?.tips.length ?? 0
  if (count === 0) return { state, notice: 'There is no tip here.' }
  // The last tip is worked out for one moment, which background clients would carry away.
  const pauses = experiments.tipsShown + 1 === count && isSteady(state.run)
  const tipped = editState({ ...state, run: pauses ? pauseStageRun(state.run) : state.run }, draft => {
    draft.experiments.tipsShown = (experiments.tipsShown + 1) % (count + 1)
  })
  return { state: tipped, notice: null, focus: 'prose' }
}

const onRunKey = (state: SandboxState, { id, action }: PressedKey): SandboxTransition => {
  const paused: SandboxState = { ...state, run: pauseStageRun(state.run) }
  if (action === 'next') return change(paused, { mode: { kind: 'actions' }, cursor: 0 })
  if (action === 'tip') return showNextTip(state)
  if (action === 'next-experiment' || action === 'previous-experiment')
    return state.experiments.goals.length === 0
      ? { state, notice: 'This lab has no tasks.' }
      : change(turnExperiment(state, action === 'next-experiment' ? 1 : -1), {}, noticeIfAllDone(state))
  if (action === 'select-by-letter') return change(paused, { mode: { kind: 'selecting-by-letter' } })
  if (action === 'sweep') return change(paused, { mode: createSweepMode(state.run.session) })
  if (action === 'search-for-finding')
    return change(paused, { selection: null, mode: { kind: 'finding-menu' }, cursor: null })
  if (action === 'leave' && state.isStoryCausallyFiltered) return change(state, { isStoryCausallyFiltered: false })
  if (action === 'leave' && state.selection === null && state.stageMode === 'default')
    return { state: paused, leaves: 'back' }
  if (action === 'leave')
    return change(state, state.selection === null ? { stageMode: 'default' } : { selection: null })
  const run = state.replacedRuns.at(-1)
  if (action === 'undo' && run !== undefined && !state.run.session.canUndo) {
    const replacedRuns = state.replacedRuns.slice(0, -1)
    const restored = withDirection(run, sandboxDirectionOf(state.experiments))
    return change(state, { selection: null, run: restored, replacedRuns }, 'This is your earlier run.')
  }
  if (action === 'toggle-causes') return change(state, { isStoryCausallyFiltered: !state.isStoryCausallyFiltered })
  if (action === 'what-if') return { state, opensWhatIf: true }
  if (action === 'restart') return restart(state)
  if (action === 'share') return { state, runCodeToShare: state.run.session.runCode() }
  return action === undefined
    ? pressSandboxLabKey(state, id)
    : applyRunAfterKeyPress(state, applyRunControlAction(state.run, action))
}

/** Excludes the fixed keys of `keymap.ts`, which the caller checks. */
export const isKeyBoundInSandbox = ({ run, mode }: SandboxState, keyId: string): boolean => {
  if (mode.kind === 'selecting-by-letter') return selectableItemsByLetter(run).has(keyId)
  return isLetterOfLab(run.session.lab, keyId)
}

/** Says what the list of keys does not: the other values of a long switch, and that the past keeps the old value. */
const describeSwitch = (session: LabSession, letter: string): string | undefined => {
  const { lab, settings } = session
  const knob = lab.knobs.find(({ key }) => key === letter)
  if (knob === undefined) return undefined
  const isLate = !restartsRunWhenPressed(knob) && hasLateSwitch(session)
  if (knob.values.length <= 2)
    return isLate ? 'This switch acts from now on. Press ! to start again with it.' : undefined
  const values = inShownOrder(knob).values.map(({ name, label }) =>
    name === settings[knob.name] ? `[${label}]` : label,
  )
  return `${knob.label}${isLate ? ', from now on' : ''}: ${values.join(' · ')}`
}

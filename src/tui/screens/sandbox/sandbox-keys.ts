// As in an experiment, a key's handler is a generator. Its first slice runs at once, and the ticks run the others.

import { isDeepStrictEqual } from 'node:util'
import { SharedWork, type Sliced } from '../../../engine/kernel/sliced.ts'
import { formatUsAsSeconds } from '../../../engine/kernel/time.ts'
import { isFaultLetter } from '../../../engine/lab/definition/fault-letter.ts'
import { expandKeyPress } from '../../../engine/lab/definition/key-press.ts'
import { scriptLetterOf } from '../../../engine/lab/definition/screen-letter.ts'
import type { Command } from '../../../engine/lab/language/command.ts'
import { commandMenuItemsFor, type SelectableMapItem } from '../../../engine/lab/session/command-menu.ts'
import type { LabSession } from '../../../engine/lab/session/session.ts'
import { applyViewAction } from '../../stage/run-controls.ts'
import { editState } from '../../widgets/edit-state.ts'
import { isDigitKey, type PressedKey } from '../../widgets/keymap.ts'
import { cursorAfterKey } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { layoutOf } from '../../widgets/screen/layout.ts'
import { isUnderWay, withStops, withTick } from '../experiment/playing.ts'
import { skipAhead } from '../experiment/run-keys.ts'
import { createSearchMode, seekToFinding } from './finding-search.ts'
import { menuItemsOf, type SandboxMenuItem } from './menus.ts'
import { onMoveKey, performMenuItem } from './sandbox-moves.ts'
import {
  NORMAL_SANDBOX_MODE,
  paused,
  type SandboxState,
  type SandboxTransition,
  selectableItems,
  selectableItemsByLetter,
  taskOf,
  turnTask,
  withTaskJudged,
} from './sandbox-state.ts'
import { createSweepMode } from './sweep.ts'

const change = (state: SandboxState, fields: Partial<SandboxState>): SandboxTransition => ({
  state: { ...state, ...fields },
})

const moveSelection = (state: SandboxState, delta: 1 | -1): SandboxTransition => {
  const all = selectableItems(state.run)
  const index = all.findIndex(candidate => isDeepStrictEqual(candidate, state.selection))
  const next = all[(index + delta + all.length) % all.length]
  return change(state, { selection: next ?? null, cursor: null })
}

const search = (state: SandboxState, index: number): SandboxTransition => {
  const mode = createSearchMode(index, state)
  const run = seekToFinding(state.run, mode.job.finding)
  if (run === null) return change(state, { mode })
  const notice = `It happens in this run, at ${formatUsAsSeconds(run.session.nowUs)} s.`
  return { ...change(state, { mode: NORMAL_SANDBOX_MODE, run }), notice }
}

/** The menu stays open after a switch, which may have more values to step through. */
function* chooseAction(state: SandboxState, index: number, item: SandboxMenuItem): Sliced<SandboxTransition> {
  const { key: id = '', action } = item
  const closed = { ...state, mode: NORMAL_SANDBOX_MODE }
  if (id === '' && action === undefined) return moveSelection(paused(closed), 1)
  const isSwitch = state.run.session.lab.knobs.some(({ key }) => key === scriptLetterOf(state.scene.baseline.lab, id))
  return yield* onRunKey(isSwitch ? { ...state, cursor: index } : closed, { id, action })
}

function* choose(state: SandboxState, index: number, item: SandboxMenuItem): Sliced<SandboxTransition> {
  if (state.mode.kind === 'finding-menu') return search(state, index)
  if (state.selection === null) return yield* chooseAction(state, index, item)
  const chosen = commandMenuItemsFor(state.run.session, state.selection)[index]!
  return yield* performMenuItem({ ...state, selection: null }, chosen)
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
function* aimLabKey(state: SandboxState, selection: SelectableMapItem, id: string): Sliced<SandboxTransition | null> {
  const { session } = state.run
  const key = session.lab.keys.find(({ letter }) => letter === scriptLetterOf(state.scene.baseline.lab, id))
  if (key === undefined || key.commands.every(command => agreesWithSelection(command.do, selection, session)))
    return null
  const verb = AIMED_VERBS.find(aimed => key.commands.every(command => command.do.verb === aimed))
  const items = commandMenuItemsFor(session, selection)
  const index = items.findIndex(({ command }) => command.do.verb === verb)
  if (index >= 0) return yield* choose(state, index, items[index]!)
  return { state, notice: `"${id}" cannot act on the selection. Choose from the list, or press esc first.` }
}

/** The list opens on the row of the selected machine. */
function* openListOn(before: SandboxState, selection: SelectableMapItem, key: PressedKey): Sliced<SandboxTransition> {
  const opened = yield* onMoveKey({ ...before, selection: null }, key)
  const { list, run } = opened.state
  if (list === null || selection.type !== 'node') return opened
  const strikesIt = (command: Command): boolean =>
    'nodes' in command
      ? command.nodes[0] === selection.node
      : 'sides' in command && `${command.sides[0]}` === selection.node
  const cursor = list.offers.findIndex(({ act }) => strikesIt(expandKeyPress(run.session.lab, act.commands[0]!)[0]!.do))
  return editState(opened, ({ state }) => {
    if (cursor >= 0) state.list!.cursor = cursor
  })
}

function* onMenuKey(state: SandboxState, key: PressedKey): Sliced<SandboxTransition | null> {
  const { id, action } = key
  const items = menuItemsOf(state)
  if (items === null) return null
  const cursor = cursorAfterKey(id, state.cursor, items.length)
  if (cursor !== null) return change(state, { cursor })
  const index = action === 'next' ? (state.cursor ?? -1) : items.findIndex(item => item.key === id)
  const item = items[index]
  if (item !== undefined) return yield* choose(state, index, item)
  if (action === 'next') return { state, notice: 'Choose with ↑ ↓ first, or press a number.' }
  if (state.selection === null) return null
  if (action === 'left' || action === 'right') return moveSelection(state, action === 'right' ? 1 : -1)
  if (isFaultLetter(id)) return yield* openListOn(state, state.selection, key)
  return yield* aimLabKey(state, state.selection, id)
}

function* onModeKey(state: SandboxState, key: PressedKey): Sliced<SandboxTransition> {
  const closed = { ...state, mode: NORMAL_SANDBOX_MODE }
  switch (state.mode.kind) {
    case 'sweep':
    case 'actions':
      return key.action === 'leave' || key.action === state.mode.kind ? { state: closed } : yield* onRunKey(closed, key)
    case 'finding-menu':
    case 'searching':
      return { state: key.action === 'search-for-finding' || key.action === 'leave' ? closed : state }
    case 'selecting-by-letter':
      return change(closed, {
        selection: selectableItemsByLetter(state.run).get(key.id) ?? state.selection,
        cursor: null,
      })
    case 'normal':
      return yield* onRunKey(state, key)
  }
}

const noticeIfAllDone = ({ tasks: { goals, doneIds } }: SandboxState): string | null =>
  doneIds.length === goals.length ? 'You have done every task. Press enter for more ways to break it.' : null

const showNextTip = (state: SandboxState): SandboxTransition => {
  const { tasks } = state
  const count = taskOf(state)?.tips.length ?? 0
  if (count === 0) return { state, notice: 'There is no tip here.' }
  const tipsShown = (tasks.tipsShown + 1) % (count + 1)
  return { ...change(state, { tasks: { ...tasks, tipsShown } }), focus: 'prose' }
}

const onEscape = (state: SandboxState): SandboxTransition => {
  if (state.isStoryCausallyFiltered) return change(state, { isStoryCausallyFiltered: false })
  if (state.selection !== null) return change(state, { selection: null })
  return state.stageMode === 'default'
    ? { state: paused(state), leaves: 'back' }
    : change(state, { stageMode: 'default' })
}

function* onRunKey(state: SandboxState, key: PressedKey): Sliced<SandboxTransition> {
  const { action } = key
  switch (action) {
    case 'next':
      return isUnderWay(state) ? yield* skipAhead(state) : change(state, { mode: { kind: 'actions' }, cursor: 0 })
    case 'tip':
      return showNextTip(state)
    case 'next-task':
    case 'previous-task':
      return state.tasks.goals.length <= 1
        ? { state, notice: `This lab has no ${state.tasks.goals.length === 0 ? 'tasks' : 'other task'}.` }
        : { state: turnTask(state, action === 'next-task' ? 1 : -1), notice: noticeIfAllDone(state) }
    case 'select-by-letter':
      return change(yield* withStops(state), { mode: { kind: 'selecting-by-letter' } })
    case 'sweep':
      return change(yield* withStops(state), { mode: createSweepMode(state) })
    case 'search-for-finding':
      return change(yield* withStops(state), { selection: null, mode: { kind: 'finding-menu' }, cursor: null })
    case 'leave':
      return onEscape(state)
    case 'toggle-causes': {
      const isStoryCausallyFiltered = !state.isStoryCausallyFiltered
      const stageMode = isStoryCausallyFiltered ? 'timeline' : 'default'
      return { ...change(state, { isStoryCausallyFiltered, stageMode, selection: null }), focus: 'stage' }
    }
    case 'what-if':
      return { state, opensWhatIf: true }
    case 'share':
      return { state, runCodeToShare: state.run.session.runCode() }
    case 'left':
    case 'right':
    case 'up':
    case 'down':
    case 'toggle-verbose': {
      const known = state.isAboutToPlay ? yield* withStops(state) : state
      const { run, notice = null } = applyViewAction(known.run, action)
      return { ...change(known, { run }), notice }
    }
    default:
      return yield* onMoveKey(state, key)
  }
}

function* onKey(state: SandboxState, key: PressedKey, context: ScreenContext): Sliced<SandboxTransition> {
  const { focus, size, theme } = context
  const showsOnlyStage = focus === 'stage' && !layoutOf(size).isSideBySide && !theme.screenReader
  // Ignore a digit while a small screen hides the menu. Otherwise the learner would choose an entry without seeing it.
  if (showsOnlyStage && menuItemsOf(state) !== null && isDigitKey(key.id)) return { state }
  if (state.list) return yield* onMoveKey(state, key)
  return (yield* onMenuKey(state, key)) ?? (yield* onModeKey(state, key))
}

/** A selection ends with what it selects, such as a message that has arrived, and is only for a paused run. */
const hasValidSelection = (state: SandboxState): boolean =>
  !isUnderWay(state) && selectableItems(state.run).some(candidate => isDeepStrictEqual(candidate, state.selection))

const finish = (transition: SandboxTransition): SandboxTransition => {
  const judged = withTaskJudged(transition.state)
  const state = judged.selection === null || hasValidSelection(judged) ? judged : { ...judged, selection: null }
  if (state.mode.kind === 'selecting-by-letter') return { ...transition, state, focus: 'stage' }
  if (menuItemsOf(state) === null && state.list === null) return { ...transition, state }
  // The timeline would cover the menu.
  const shown =
    state.stageMode === 'timeline' ? { ...state, stageMode: 'default' as const, isStoryCausallyFiltered: false } : state
  return { ...transition, state: shown, ...(state.list === null && { focus: 'prose' }) }
}

/** Only esc gets here while the previous key is at work, and cancels that. */
export const onSandboxKey = (state: SandboxState, key: PressedKey, context: ScreenContext): SandboxTransition => {
  const work = new SharedWork(onKey({ ...state, work: null }, key, context))
  work.advance()
  return work.result ? finish(work.result) : { state: { ...state, work } }
}

export const tickSandbox = (state: SandboxState, elapsedMs: number): SandboxTransition => {
  const { work } = state
  if (work === null) return { state: withTaskJudged(withTick(state, elapsedMs)) }
  work.advance()
  return work.result ? finish(work.result) : { state }
}

/** Excludes the fixed keys of `keymap.ts`, which the caller checks. */
export const isKeyBoundInSandbox = ({ run, mode, scene }: SandboxState, id: string): boolean => {
  if (mode.kind === 'selecting-by-letter') return selectableItemsByLetter(run).has(id)
  return scriptLetterOf(scene.baseline.lab, id) !== undefined || isFaultLetter(id)
}

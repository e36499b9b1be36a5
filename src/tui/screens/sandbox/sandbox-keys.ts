// As in an experiment, the first slice of a key's work runs at once, and the ticks run the others.

import { isDeepStrictEqual } from 'node:util'
import { commandMenuItemsFor, type SelectableMapItem } from '#/engine/faults/command-menu.ts'
import { SharedWork, type Sliced } from '#/engine/kernel/sliced.ts'
import { formatUsAsSeconds } from '#/engine/kernel/time.ts'
import { FAULT_LETTERS } from '#/engine/lab/definition/fault-letter.ts'
import { expandKeyPress } from '#/engine/lab/definition/key-press.ts'
import { scriptLetterOf } from '#/engine/lab/definition/screen-letter.ts'
import type { Command } from '#/engine/lab/language/command.ts'
import type { RunAfterKeyPress } from '#/engine/player/lab-keys.ts'
import type { LabSession } from '#/engine/player/session/session.ts'
import type { StageRun } from '#/engine/player/stage-run.ts'
import { BACKGROUND, canStep, SHARE, stepRun, TIP, toggleBackgroundTraffic, WHAT_IF } from '#/tui/stage/run-controls.ts'
import { tabHintOf } from '#/tui/stage/tab-cycle.ts'
import { editState } from '#/tui/widgets/edit-state.ts'
import { DIGITS, LEFT_RIGHT, stepOf, UP_DOWN } from '#/tui/widgets/key-names.ts'
import { cursorAfterKey } from '#/tui/widgets/prose/list.ts'
import { CHOOSE, ENTER, ESCAPE, idle, SPEED, stay, TAB } from '#/tui/widgets/screen/common-keys.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import {
  byMode,
  computed,
  type KeyTable,
  OTHER,
  quietWhile,
  rowsOfTable,
  waitingWhile,
  when,
  within,
} from '#/tui/widgets/screen/key-table.ts'
import { layoutOf } from '#/tui/widgets/screen/layout.ts'
import { type KeyWork, resultOfKey } from '../lesson/experiment/experiment-state.ts'
import { isUnderWay, withStops, withTick } from '../lesson/experiment/playing.ts'
import { skipAhead } from '../lesson/experiment/run-keys.ts'
import { createSearchMode, seekToFinding } from './finding-search.ts'
import { menuItemsOf, type SandboxMenuItem, type SandboxTool } from './menus.ts'
import {
  actOnLab,
  FAULT_LIST_KEYS,
  keyForTaskOf,
  labKeysOf,
  performMenuItem,
  restart,
  type SandboxKeys,
  TIME_KEYS,
} from './sandbox-moves.ts'
import { tabKeyDestinationInSandbox } from './sandbox-stage.ts'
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
  withTicksSaved,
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

const closed = (state: SandboxState): SandboxState => ({ ...state, mode: NORMAL_SANDBOX_MODE })

/** The menu stays open after a switch, which may have more values to step through. */
const chooseAction = (state: SandboxState, index: number): KeyWork<SandboxTransition> => {
  const { key, tool } = menuItemsOf(state)![index]!
  if (tool !== undefined) return TOOLS[tool](closed(state))
  if (key === undefined) return moveSelection(paused(closed(state)), 1)
  const letter = scriptLetterOf(state.scene.baseline.lab, key)
  const isSwitch = state.run.session.lab.knobs.some(knob => knob.key === letter)
  return actOnLab(isSwitch ? { ...state, cursor: index } : closed(state), key)
}

const choose = (state: SandboxState, index: number): KeyWork<SandboxTransition> => {
  if (state.mode.kind === 'finding-menu') return search(state, index)
  if (state.selection === null) return chooseAction(state, index)
  return performMenuItem({ ...state, selection: null }, commandMenuItemsFor(state.run.session, state.selection)[index]!)
}

/** A lab's key for one of these acts on whatever is selected, instead of on its usual target. */
const AIMED_VERBS: readonly Command['verb'][] = ['crash', 'restart', 'pause', 'resume', 'cut']

/** Whether the command cannot be mistaken for one that acts on the selection, or does act on it. */
const agreesWithSelection = (command: Command, selection: SelectableMapItem, { clients }: LabSession): boolean => {
  const node = selection.type === 'node' ? selection.node : null
  if (command.verb === 'request') return node === null || !clients.includes(node) || command.clients.includes(node)
  return command.verb === 'heal' || ('nodes' in command && isDeepStrictEqual(command.nodes, [node]))
}

const aimLabKey = (state: SandboxState, _: unknown, id: string): KeyWork<SandboxTransition> => {
  const selection = state.selection!
  const { session } = state.run
  const key = session.lab.keys.find(({ letter }) => letter === scriptLetterOf(state.scene.baseline.lab, id))
  if (key === undefined || key.commands.every(command => agreesWithSelection(command.do, selection, session)))
    return actOnLab(state, id)
  const verb = AIMED_VERBS.find(aimed => key.commands.every(command => command.do.verb === aimed))
  const items = commandMenuItemsFor(session, selection)
  const index = items.findIndex(({ command }) => command.do.verb === verb)
  if (index >= 0) return choose(state, index)
  return { state, notice: `"${id}" cannot act on the selection. Choose from the list, or press esc first.` }
}

/** The list opens on the row of the selected machine. */
function* openListOn(before: SandboxState, _: unknown, letter: string): Sliced<SandboxTransition> {
  const selection = before.selection!
  const opened = yield* actOnLab({ ...before, selection: null }, letter)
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

const noticeIfAllDone = ({ tasks: { goals, doneIds } }: SandboxState): string | null =>
  doneIds.length === goals.length ? 'You have done every task. Press enter for more ways to break it.' : null

const showNextTip = (state: SandboxState): SandboxTransition => {
  const { tasks } = state
  const count = taskOf(state)?.tips.length ?? 0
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

function* changeView(state: SandboxState, show: (run: StageRun) => RunAfterKeyPress): Sliced<SandboxTransition> {
  const known = state.isAboutToPlay ? yield* withStops(state) : state
  const { run, notice = null } = show(known.run)
  return { ...change(known, { run }), notice }
}

const step = (state: SandboxState, _: unknown, arrow: string): Sliced<SandboxTransition> =>
  changeView(state, run => stepRun(run, arrow))

function* changeAtStop(state: SandboxState, fields: Partial<SandboxState>): Sliced<SandboxTransition> {
  return change(yield* withStops(state), fields)
}

const toggleCauses = (state: SandboxState): SandboxTransition => {
  const isStoryCausallyFiltered = !state.isStoryCausallyFiltered
  const stageMode = isStoryCausallyFiltered ? 'timeline' : 'default'
  return { ...change(state, { isStoryCausallyFiltered, stageMode, selection: null }), focus: 'stage' }
}

const whyNoWhatIf = ({ run }: SandboxState): string | null =>
  run.session.commands.length + run.story.length === 0 ? 'Nothing has happened yet. Make a move first.' : null

/** What a tool does, whether its key or the list of all actions has called for it. */
const TOOLS: Readonly<Record<SandboxTool, (state: SandboxState) => KeyWork<SandboxTransition>>> = {
  'what-if'(state) {
    const notice = whyNoWhatIf(state)
    return notice === null ? { state, opensWhatIf: true } : { state, notice }
  },
  causes: toggleCauses,
  sweep: state => changeAtStop(state, { mode: createSweepMode(state) }),
  search: state => changeAtStop(state, { selection: null, mode: { kind: 'finding-menu' }, cursor: null }),
  share: state => ({ state, runCodeToShare: state.run.session.runCode() }),
  restart,
}

const FIXED_KEYS: SandboxKeys = [
  { ...ENTER, when: isUnderWay, footer: 'jump ahead', press: skipAhead },
  {
    ...ENTER,
    footer: { label: 'all actions', short: 'actions' },
    press: state => change(state, { mode: { kind: 'actions' }, cursor: 0 }),
  },
  ...TIME_KEYS,
  { keys: LEFT_RIGHT, label: 'step', inHelp: ({ run }, _, arrow) => canStep(run, arrow), press: step },
  { keys: UP_DOWN, label: 'choose a sentence', inHelp: ({ run }, _, arrow) => canStep(run, arrow), press: step },
  {
    ...TIP,
    // A selection's menu covers the tip.
    inHelp: ({ selection }) => selection === null,
    whyNot: state => !taskOf(state)?.tips.length && 'There is no tip here.',
    footer: state => keyForTaskOf(state) === 't' && { label: 'tip', priority: 'high' },
    press: showNextTip,
  },
  {
    keys: ['>', '<'],
    label: 'another task',
    whyNot: ({ tasks: { goals } }) =>
      goals.length <= 1 && `This lab has no ${goals.length === 0 ? 'tasks' : 'other task'}.`,
    footer: state => keyForTaskOf(state) === '>' && { key: '>', label: 'next task', priority: 'high' },
    press: (state, _, key) => ({ state: turnTask(state, stepOf(key)), notice: noticeIfAllDone(state) }),
  },
  {
    ...WHAT_IF,
    whyNot: whyNoWhatIf,
    footer: ({ run }) => run.session.commands.length > 0 && 'what if?',
    press: TOOLS['what-if'],
  },
  { keys: ['l'], label: 'causes and effects of this moment', press: TOOLS.causes },
  {
    keys: ['f'],
    label: 'pick anything by its letter',
    press: state => changeAtStop(state, { mode: { kind: 'selecting-by-letter' } }),
  },
  {
    keys: ['%'],
    label: 'a thousand runs like this one',
    press: TOOLS.sweep,
  },
  {
    keys: ['*'],
    label: 'the nearest run with a finding',
    press: TOOLS.search,
  },
  { ...SHARE, press: TOOLS.share },
  { ...BACKGROUND, press: state => changeView(state, toggleBackgroundTraffic) },
  { ...ESCAPE, press: onEscape },
  idle(),
]

/** A lab's letter wins over a fixed key, so `test/course/sandbox-labs.slow.test.ts` keeps the two apart. */
const RUN_KEYS: SandboxKeys = [computed(labKeysOf), ...FAULT_LIST_KEYS, ...FIXED_KEYS]

const itemsOf = (state: SandboxState): readonly SandboxMenuItem[] => menuItemsOf(state) ?? []

const hidesMenu = ({ focus, size, theme }: ScreenContext): boolean =>
  focus === 'stage' && !layoutOf(size).isSideBySide && !theme.screenReader

const MENU_KEYS: SandboxKeys = [
  // Otherwise the learner would choose an entry without seeing it.
  { keys: DIGITS, when: (_, context) => hidesMenu(context), press: stay },
  {
    ...CHOOSE,
    keys: [...UP_DOWN, 'home', 'end', 'pageup', 'pagedown'],
    footer: 'choose',
    press: (state, _, key) => change(state, { cursor: cursorAfterKey(key, state.cursor, itemsOf(state).length) }),
  },
  {
    ...ENTER,
    footer: 'do it',
    whyNot: state => !itemsOf(state)[state.cursor ?? -1] && 'Choose with ↑ ↓ first, or press a number.',
    press: state => choose(state, state.cursor!),
  },
  computed(state =>
    itemsOf(state).flatMap(({ key }, index) =>
      key === undefined ? [] : { keys: [key], press: () => choose(state, index) },
    ),
  ),
]

const SELECTION_KEYS: SandboxKeys = [
  ...MENU_KEYS,
  {
    keys: LEFT_RIGHT,
    label: 'pick another',
    footer: 'pick another',
    press: (state, _, key) => moveSelection(state, stepOf(key)),
  },
  { keys: FAULT_LETTERS, press: openListOn },
  computed(state => [{ keys: rowsOfTable(labKeysOf(state)).flatMap(({ keys }) => keys), press: aimLabKey }]),
  { ...ESCAPE, footer: 'close', press: onEscape },
]

const close = (state: SandboxState): SandboxTransition => ({ state: closed(state) })

const MODE_KEYS: SandboxKeys = [
  byMode(({ mode }) => mode.kind, {
    normal: [when(({ selection }) => selection, SELECTION_KEYS)],
    actions: [...MENU_KEYS, { ...ESCAPE, footer: 'close', press: close }],
    sweep: [
      { ...ESCAPE, footer: 'back to this run', press: close },
      { keys: ['%'], press: close },
    ],
    'finding-menu': [...MENU_KEYS, { ...ESCAPE, footer: 'close', press: close }, { keys: ['*'], press: close }, idle()],
    searching: [{ ...ESCAPE, footer: 'stop looking', press: close }, { keys: ['*'], press: close }, idle()],
    'selecting-by-letter': [
      computed(({ run }) => [
        {
          keys: [...selectableItemsByLetter(run).keys()],
          footer: { key: 'a-z', label: 'pick by letter' },
          press: (state, _, key) =>
            change(closed(state), { selection: selectableItemsByLetter(run).get(key)!, cursor: null }),
        },
      ]),
      { ...ESCAPE, keys: ['escape', OTHER], named: ['escape'], footer: 'close', press: close },
    ],
  }),
]

/** Whether a list, a menu or a tool has the footer. */
export const isInMode = ({ list, mode, selection }: SandboxState): boolean =>
  list !== null || mode.kind !== 'normal' || selection !== null

/** A key for the run closes the list of actions or a sweep. In the other tools it does not work. */
const stateForRunKeys = (state: SandboxState): SandboxState | false => {
  const { kind } = state.mode
  return kind === 'normal' ? state : (kind === 'actions' || kind === 'sweep') && closed(state)
}

const WORKING_KEYS: SandboxKeys = [
  when(({ list }) => list, FAULT_LIST_KEYS, [...MODE_KEYS, quietWhile(isInMode, [within(stateForRunKeys, RUN_KEYS)])]),
]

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

/** Does the first slice of a key's work, and leaves the rest to the ticks. */
export const startWork = (state: SandboxState, result: KeyWork<SandboxTransition>): SandboxTransition => {
  const work = new SharedWork(resultOfKey<SandboxTransition>(result))
  work.advance()
  return withTicksSaved(state, work.result ? finish(work.result) : { state: { ...state, work } })
}

/** While an earlier key is at work, only esc gets through. It cancels that work. */
export const SANDBOX_KEYS: KeyTable<SandboxState, SandboxTransition> = [
  waitingWhile(
    ({ work }) => work !== null,
    [
      within(
        state => (state.work ? { ...state, work: null } : state),
        WORKING_KEYS,
        (result, state) => startWork(state, result),
      ),
      {
        ...TAB,
        when: tabKeyDestinationInSandbox,
        footer: (state, context) =>
          !isInMode(state) &&
          tabHintOf(tabKeyDestinationInSandbox(state, context)!, state.stageMode, layoutOf(context.size).isSideBySide),
        press(state, context) {
          const { stageMode, focus } = tabKeyDestinationInSandbox(state, context)!
          return { ...change(state, { stageMode, selection: null, isStoryCausallyFiltered: false }), focus }
        },
      },
      SPEED,
    ],
  ),
]

export const tickSandbox = (state: SandboxState, elapsedMs: number): SandboxTransition => {
  const { work } = state
  if (work === null) return { state: withTaskJudged(withTick(state, elapsedMs)) }
  work.advance()
  return work.result ? finish(work.result) : { state }
}

import { FAULT_LETTERS } from '#/engine/lab/definition/fault-letter.ts'
import { CURSOR_KEYS, DIGITS, LEFT_RIGHT, stepOf, UP_DOWN } from '#/tui/widgets/key-names.ts'
import { cursorAfterKey, withViKeys } from '#/tui/widgets/prose/list.ts'
import { BACKSPACE, ENTER, ESCAPE, LEAVE } from '#/tui/widgets/screen/common-keys.ts'
import { type KeyRow, type KeyTable, OTHER, when } from '#/tui/widgets/screen/key-table.ts'
import { layoutOf } from '#/tui/widgets/screen/layout.ts'
import type { ScreenTransition } from '#/tui/widgets/screen/transition.ts'
import { startWork } from '../sandbox/sandbox-keys.ts'
import { actOnLab } from '../sandbox/sandbox-moves.ts'
import { initialSandboxState, type SandboxState } from '../sandbox/sandbox-state.ts'
import { tasksOf } from '../sandbox/tasks.ts'
import {
  type AtlasComparisonScreenState,
  type AtlasSystemScreenState,
  type ComparisonMenuState,
  runExperimentsOnNextPreset,
  runExperimentsOnPreset,
  type SimulatedSystem,
  systemPagesOf,
} from './atlas-state.ts'
import { PAGES_WITH_PRESETS } from './system-screen.tsx'

/** Wraps around at both ends. */
const moveIndex = (from: number, count: number, key: string): number =>
  cursorAfterKey(withViKeys(key), from, count) ?? (from + count + (key === 'backspace' ? -1 : stepOf(key))) % count

const openSandboxTask = ({ preset, partitioned: { session } }: SimulatedSystem): SandboxState =>
  initialSandboxState(
    session.lab,
    { commands: session.commands },
    {
      tasks: tasksOf(session.lab.goals),
      demo: {
        title: session.lab.goals[0]?.description ?? 'The experiment',
        about: `Alice and n1 are cut off, and later the network heals. ${preset.description}`,
        hint: 'To try it yourself, press ! for a fresh start. There, e plays the whole experiment again.',
      },
    },
  )

export type AtlasSystemTransition = ScreenTransition<
  AtlasSystemScreenState,
  ComparisonMenuState | { readonly kind: 'sandbox'; readonly state: SandboxState }
>

const turnPage = (
  { simulatedSystem, page }: AtlasSystemScreenState,
  _: unknown,
  key: string,
): AtlasSystemTransition => ({
  state: { simulatedSystem, page: moveIndex(page, systemPagesOf(simulatedSystem.system).length, key) },
  focus: 'prose',
})

const breakInSandbox = (state: AtlasSystemScreenState, _: unknown, letter: string): AtlasSystemTransition => {
  const { lab } = state.simulatedSystem.partitioned.session
  // The list replaces the look ahead with which a sandbox opens.
  const fresh = { ...initialSandboxState(lab, {}, { tasks: tasksOf(lab.goals) }), work: null }
  const { state: sandbox, ...rest } = startWork(fresh, actOnLab(fresh, letter))
  return { ...rest, state, opens: { kind: 'sandbox', state: sandbox } }
}

const offersPresets = ({ simulatedSystem: { system }, page }: AtlasSystemScreenState): boolean =>
  system.presets.length > 1 && PAGES_WITH_PRESETS.includes(systemPagesOf(system)[page] ?? 'overview')

type SystemKeys = KeyTable<AtlasSystemScreenState, AtlasSystemTransition>

const PAGE_KEYS: SystemKeys = [
  { ...ENTER, footer: 'next page', press: turnPage },
  { ...BACKSPACE, press: turnPage },
  { keys: FAULT_LETTERS, label: 'break it in the sandbox', press: breakInSandbox },
  { keys: [...LEFT_RIGHT, ...CURSOR_KEYS], named: LEFT_RIGHT, label: 'another page', press: turnPage },
  {
    keys: DIGITS,
    label: 'choose a setting',
    when: ({ simulatedSystem }, _, digit) => Number(digit) <= simulatedSystem.system.presets.length,
    inHelp: offersPresets,
    press: ({ page, simulatedSystem }, _, digit) => ({
      state: { page, simulatedSystem: runExperimentsOnPreset(simulatedSystem.system, Number(digit) - 1) },
      focus: 'stage',
    }),
  },
  {
    keys: ['space'],
    label: 'run it in the sandbox',
    footer: 'run it',
    press: state => ({ state, opens: { kind: 'sandbox', state: openSandboxTask(state.simulatedSystem) } }),
  },
  {
    keys: ['c'],
    label: 'compare with another system',
    footer: 'compare',
    press: (state, { atlas }) => ({
      state,
      opens: { kind: 'compare-with', first: state.simulatedSystem, highlighted: atlas[0]?.id ?? '' },
    }),
  },
  { keys: ['s'], label: 'sources', footer: 'sources', press: state => ({ state: { ...state, showsSources: true } }) },
  LEAVE,
]

const SOURCES_KEYS: SystemKeys = [
  {
    ...ESCAPE,
    keys: ['escape', OTHER],
    named: ['escape'],
    footer: 'back',
    press: ({ simulatedSystem, page }) => ({ state: { simulatedSystem, page } }),
  },
]

export const ATLAS_SYSTEM_KEYS: SystemKeys = [when(({ showsSources }) => showsSources, SOURCES_KEYS, PAGE_KEYS)]

export const COMPARISON_KEYS: KeyTable<AtlasComparisonScreenState> = [
  ...(['left', 'right'] as const).map(
    (side, index): KeyRow<AtlasComparisonScreenState, ScreenTransition<AtlasComparisonScreenState>> => ({
      keys: [`${index + 1}`],
      label: 'the next setting on the left or right',
      when: ({ comparedSystems }) => comparedSystems[index]!.system.presets.length > 1,
      footer: { label: `next setting on the ${side}`, short: `${side} setting` },
      press: ({ row, comparedSystems: [left, right] }) => ({
        state: {
          row,
          comparedSystems:
            side === 'left' ? [runExperimentsOnNextPreset(left), right] : [left, runExperimentsOnNextPreset(right)],
        },
      }),
    }),
  ),
  {
    keys: [...CURSOR_KEYS, ...LEFT_RIGHT, 'enter', 'backspace'],
    named: UP_DOWN,
    label: 'another moment',
    when: (_, { size }) => layoutOf(size).isSideBySide,
    footer: { label: 'show another moment', short: 'moment' },
    press: ({ comparedSystems, row }, _, key) => ({
      state: { comparedSystems, row: moveIndex(row, comparedSystems[0].partitioned.rows.length, key) },
    }),
  },
  LEAVE,
]

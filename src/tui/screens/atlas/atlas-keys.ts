import { keyActionOf, type PressedKey } from '../../widgets/keymap.ts'
import { cursorAfterKey, withViKeys } from '../../widgets/prose/list.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import { FAULT_KEYS } from '../lesson/fault-keys.ts'
import { onSandboxKey } from '../sandbox/sandbox-keys.ts'
import { initialSandboxState, type SandboxState } from '../sandbox/sandbox-state.ts'
import { tasksOf } from '../sandbox/tasks.ts'
import type { AtlasComparisonScreenState, AtlasSystemScreenState, ComparisonMenuState } from './atlas-state.ts'
import {
  runExperimentsOnNextPreset,
  runExperimentsOnPreset,
  type SimulatedSystem,
  systemPagesOf,
} from './atlas-state.ts'

const STEP_BY_ACTION: { readonly [action: string]: number } = {
  next: 1,
  right: 1,
  previous: -1,
  left: -1,
}

/** Wraps around at both ends. */
const moveIndex = (from: number, count: number, { id }: PressedKey): number => {
  // The arrow keys are defined in the keymap's `lab` scope.
  const action = keyActionOf(id, ['everywhere', 'lab'])
  return cursorAfterKey(withViKeys(id), from, count) ?? (from + count + (STEP_BY_ACTION[action ?? ''] ?? 0)) % count
}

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

export const onAtlasSystemKey = (
  state: AtlasSystemScreenState,
  key: PressedKey,
  context: ScreenContext,
): AtlasSystemTransition => {
  const { simulatedSystem, page } = state
  if (state.showsSources) return { state: { simulatedSystem, page } }
  if (key.id === 's') return { state: { ...state, showsSources: true } }
  if (key.id === 'space') return { state, opens: { kind: 'sandbox', state: openSandboxTask(simulatedSystem) } }
  if (Object.hasOwn(FAULT_KEYS, key.id)) {
    const { lab } = simulatedSystem.partitioned.session
    const fresh = initialSandboxState(lab, {}, { tasks: tasksOf(lab.goals) })
    const { state: sandbox, ...rest } = onSandboxKey(fresh, key, context)
    return { ...rest, state, opens: { kind: 'sandbox', state: sandbox } }
  }
  if (key.id === 'c')
    return { state, opens: { kind: 'compare-with', first: simulatedSystem, highlighted: context.atlas[0]?.id ?? '' } }
  const index = Number(key.id) - 1
  if (index in simulatedSystem.system.presets)
    return { state: { page, simulatedSystem: runExperimentsOnPreset(simulatedSystem.system, index) }, focus: 'stage' }
  return {
    state: { simulatedSystem, page: moveIndex(page, systemPagesOf(simulatedSystem.system).length, key) },
    focus: 'prose',
  }
}

export const onComparisonKey = (
  { comparedSystems, row }: AtlasComparisonScreenState,
  key: PressedKey,
): ScreenTransition<AtlasComparisonScreenState> => {
  const [left, right] = comparedSystems
  if (key.id === '1') return { state: { row, comparedSystems: [runExperimentsOnNextPreset(left), right] } }
  if (key.id === '2') return { state: { row, comparedSystems: [left, runExperimentsOnNextPreset(right)] } }
  const rowCount = left.partitioned.rows.length
  return { state: { comparedSystems, row: moveIndex(row, rowCount, key) } }
}

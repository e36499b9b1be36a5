import { actionOf, type Pressed } from '../keymap.ts'
import { openExhibit, type SandboxState } from '../sandbox/sandbox-state.ts'
import type { Context } from '../screen/context.ts'
import type { Turn } from '../screen/turn.ts'
import type { CompareWith, Comparison, SystemState } from './atlas-state.ts'
import { pagesOf, type Tried, tryNext, tryPreset } from './atlas-state.ts'

const STEPS: { readonly [action: string]: number } = { next: 1, right: 1, down: 1, previous: -1, left: -1, up: -1 }

/** The place among so many pages or rows after this key. */
const moved = (from: number, count: number, { id }: Pressed): number =>
  (from + count + (STEPS[actionOf(id, ['everywhere', 'lab']) ?? ''] ?? 0)) % count

/** Plays the run that the table was made from. */
const onStage = ({ preset, cut: { session } }: Tried): SandboxState =>
  openExhibit(
    {
      title: 'The experiment',
      about: `Alice and n1 are cut off, and later the network heals. ${preset.says}`,
      hint: 'To try it yourself, press ! for a fresh start. Then use the letters below, and space to let time pass. Press e to play the whole experiment.',
    },
    session.lab,
    { commands: session.commands },
  )

type Opened = CompareWith | { readonly kind: 'sandbox'; readonly state: SandboxState }

export const systemKey = (state: SystemState, key: Pressed, { atlas }: Context): Turn<SystemState, Opened> => {
  const { tried, page } = state
  if (key.id === 'space') return { state, opens: { kind: 'sandbox', state: onStage(tried) } }
  if (key.id === 'c') return { state, opens: { kind: 'compare-with', first: tried, at: atlas[0]?.id ?? '' } }
  const index = Number(key.id) - 1
  if (index in tried.system.presets) return { state: { page, tried: tryPreset(tried.system, index) }, front: 'stage' }
  return { state: { tried, page: moved(page, pagesOf(tried.system).length, key) }, front: 'words' }
}

export const comparisonKey = ({ sides, row }: Comparison, key: Pressed): Turn<Comparison> => {
  const [left, right] = sides
  if (key.id === '1') return { state: { row, sides: [tryNext(left), right] } }
  if (key.id === '2') return { state: { row, sides: [left, tryNext(right)] } }
  return { state: { sides, row: moved(row, left.cut.results.length, key) } }
}

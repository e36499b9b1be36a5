import { type Experiment, withCut, withoutCut } from '../../course/atlas/experiment.ts'
import type { Preset, System } from '../../course/atlas/system.ts'

/** A system with one of its presets, and what that does in the two experiments. */
export interface Tried {
  readonly system: System
  readonly preset: Preset
  readonly cut: Experiment
  readonly calm: Experiment
}

/** After the last preset comes the first again. */
export const tryPreset = (system: System, index: number): Tried => {
  const preset = system.presets[index % system.presets.length] as Preset
  return { system, preset, cut: withCut(preset), calm: withoutCut(preset) }
}

export const tryNext = ({ system, preset }: Tried): Tried => tryPreset(system, system.presets.indexOf(preset) + 1)

const PAGES = ['duringPartition', 'withoutPartition', 'settings', 'failure', 'leftOut', 'comparedWith'] as const
export type SystemPage = (typeof PAGES)[number]

/** The pages about a system, in order. */
export const pagesOf = (system: System): readonly SystemPage[] => PAGES.filter(page => system[page] !== null)

export type SystemState = { readonly tried: Tried; readonly page: number }

/** `row` is the request whose moment the maps show. */
export type Comparison = { readonly sides: readonly [Tried, Tried]; readonly row: number }

/** The list from which the second system of a comparison is chosen. */
export type CompareWith = { readonly kind: 'compare-with'; readonly first: Tried; readonly at: string }

/** A system that is compared with itself gets its next setting. */
export const compare = (first: Tried, system: System): Comparison => ({
  sides: [first, system.id === first.system.id ? tryNext(first) : tryPreset(system, 0)],
  row: 0,
})

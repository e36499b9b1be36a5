import { type AtlasExperiment, runFaultFreeExperiment, runPartitionExperiment } from '../../course/atlas/experiment.ts'
import type { AtlasPreset, AtlasSystem } from '../../course/atlas/system.ts'

/**
 * The two experiments that the atlas runs on one preset (configuration) of a real system: one with a partition, and one
 * without faults.
 */
export interface PresetExperiments {
  readonly system: AtlasSystem
  readonly preset: AtlasPreset
  readonly partitioned: AtlasExperiment
  readonly faultFree: AtlasExperiment
}

/**
 * Runs the partition experiment and the fault-free experiment on the system's preset at `index`, which wraps around.
 */
export const runPresetExperiments = (system: AtlasSystem, index: number): PresetExperiments => {
  const preset = system.presets[index % system.presets.length] as AtlasPreset
  return { system, preset, partitioned: runPartitionExperiment(preset), faultFree: runFaultFreeExperiment(preset) }
}

/**
 * Runs the partition experiment and the fault-free experiment on the system's next preset. The first preset follows the
 * last.
 */
export const runNextPresetExperiments = ({ system, preset }: PresetExperiments): PresetExperiments =>
  runPresetExperiments(system, system.presets.indexOf(preset) + 1)

const PAGES = ['duringPartition', 'withoutPartition', 'settings', 'failure', 'leftOut', 'comparedWith'] as const
/** A page of the screen about a real system, named after the field of `AtlasSystem` that holds its text. */
export type AtlasSystemPage = (typeof PAGES)[number]

/** The pages about a system, in order, without those for which it has no text. */
export const systemPagesOf = (system: AtlasSystem): readonly AtlasSystemPage[] =>
  PAGES.filter(page => system[page] !== null)

/** The state of the screen about one real system. `page` is an index into `systemPagesOf`. */
export type AtlasSystemScreenState = { readonly experiments: PresetExperiments; readonly page: number }

/**
 * The state of the screen that compares two systems. `row` is the selected row in the table of results, and the maps
 * show the moment of that row's request.
 */
export type ComparisonState = {
  readonly leftAndRight: readonly [PresetExperiments, PresetExperiments]
  readonly row: number
}

/** The menu from which the second system of a comparison is chosen. `highlighted` is a system's id. */
export type CompareWithMenu = {
  readonly kind: 'compare-with'
  readonly first: PresetExperiments
  readonly highlighted: string
}

/**
 * Starts comparing `first` with another system. If that is the same system, the right side uses the preset after the
 * one in `first`.
 */
export const startComparison = (first: PresetExperiments, system: AtlasSystem): ComparisonState => ({
  leftAndRight: [
    first,
    system.id === first.system.id ? runNextPresetExperiments(first) : runPresetExperiments(system, 0),
  ],
  row: 0,
})

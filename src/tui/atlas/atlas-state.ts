import { type AtlasExperiment, runFaultFreeExperiment, runPartitionExperiment } from '../../course/atlas/experiment.ts'
import type { AtlasPreset, AtlasSystem } from '../../course/atlas/system.ts'

/** A real system in one preset configuration, with two simulated experiments: under a partition, and fault-free. */
export interface PresetExperiments {
  readonly system: AtlasSystem
  readonly preset: AtlasPreset
  readonly partitioned: AtlasExperiment
  readonly faultFree: AtlasExperiment
}

/** Simulates the system's preset configuration at `index`, modulo the number of presets. */
export const runPresetExperiments = (system: AtlasSystem, index: number): PresetExperiments => {
  const preset = system.presets[index % system.presets.length] as AtlasPreset
  return { system, preset, partitioned: runPartitionExperiment(preset), faultFree: runFaultFreeExperiment(preset) }
}

/** Simulates the same system in its next preset configuration, wrapping around after the last. */
export const runNextPresetExperiments = ({ system, preset }: PresetExperiments): PresetExperiments =>
  runPresetExperiments(system, system.presets.indexOf(preset) + 1)

const PAGES = ['duringPartition', 'withoutPartition', 'settings', 'failure', 'leftOut', 'comparedWith'] as const
/** A page of a real system's atlas screen. Each page has the name of the `AtlasSystem` field with its text. */
export type AtlasSystemPage = (typeof PAGES)[number]

/** The pages about a system, in order, without those for which it has no text. */
export const systemPagesOf = (system: AtlasSystem): readonly AtlasSystemPage[] =>
  PAGES.filter(page => system[page] !== null)

/** The state of the screen about one real system. `page` is an index into `systemPagesOf`. */
export type AtlasSystemScreenState = { readonly experiments: PresetExperiments; readonly page: number }

/**
 * The state of the screen that compares two systems. Each row of its table is one client request. `row` is the selected
 * row, and the maps show the cluster at the time of that request's result.
 */
export type ComparisonState = {
  readonly leftAndRight: readonly [PresetExperiments, PresetExperiments]
  readonly row: number
}

/** The menu that chooses a system to compare with `first`, which is a system in one of its configurations. */
export type CompareWithMenu = {
  readonly kind: 'compare-with'
  readonly first: PresetExperiments
  readonly highlighted: string
}

/** Starts comparing `first` with `system`. A system is compared with itself in its next preset configuration. */
export const startComparison = (first: PresetExperiments, system: AtlasSystem): ComparisonState => ({
  leftAndRight: [
    first,
    system.id === first.system.id ? runNextPresetExperiments(first) : runPresetExperiments(system, 0),
  ],
  row: 0,
})

import { type AtlasExperiment, runFaultFreeExperiment, runPartitionExperiment } from '../../course/atlas/experiment.ts'
import type { AtlasPreset, AtlasSystem } from '../../course/atlas/system.ts'

/**
 * A real system from the atlas, such as MongoDB, in one of its predefined configurations (`preset`). Includes the
 * results of simulating that configuration twice: with a network partition, and without faults.
 */
export interface SimulatedSystem {
  readonly system: AtlasSystem
  readonly preset: AtlasPreset
  readonly partitioned: AtlasExperiment
  readonly faultFree: AtlasExperiment
}

/**
 * Runs the partition experiment and the fault-free experiment for the system's preset configuration at `index`. An
 * index past the last preset wraps around.
 */
export const runExperimentsOnPreset = (system: AtlasSystem, index: number): SimulatedSystem => {
  const preset = system.presets[index % system.presets.length] as AtlasPreset
  return { system, preset, partitioned: runPartitionExperiment(preset), faultFree: runFaultFreeExperiment(preset) }
}

/**
 * Simulates the same system in its next preset configuration, once with a partition and once without. After the last
 * preset comes the first.
 */
export const runExperimentsOnNextPreset = ({ system, preset }: SimulatedSystem): SimulatedSystem =>
  runExperimentsOnPreset(system, system.presets.indexOf(preset) + 1)

const PAGES = ['duringPartition', 'withoutPartition', 'settings', 'failure', 'leftOut', 'comparedWith'] as const
/** Each page is named after the `AtlasSystem` field that holds its text. */
export type AtlasSystemPageName = (typeof PAGES)[number]

/** The pages of a system's atlas screen, in order. Pages for which the system has no text are left out. */
export const systemPagesOf = (system: AtlasSystem): readonly AtlasSystemPageName[] =>
  PAGES.filter(page => system[page] !== null)

/** The state of the screen that describes one real system, such as MongoDB. */
export type AtlasSystemScreenState = {
  /** The system on display, with the results of its two experiments: with a network partition, and without faults. */
  readonly simulatedSystem: SimulatedSystem
  /** The index of the current page in the array that `systemPagesOf` returns. */
  readonly page: number
}

/**
 * The state of the screen that compares two systems. Each row of its table is one client request. `row` is the selected
 * row, and the maps show the cluster at the time of that request's result.
 */
export type AtlasComparisonScreenState = {
  /** The systems on the left and on the right of the screen. */
  readonly comparedSystems: readonly [SimulatedSystem, SimulatedSystem]
  readonly row: number
}

/** The state of the menu in which the learner chooses a second system, to compare with the one they were viewing. */
export type ComparisonMenuState = {
  readonly kind: 'compare-with'
  /** The system that the learner was viewing when the menu opened. The comparison shows this system on the left. */
  readonly first: SimulatedSystem
  /** The id of the system under the menu's cursor. */
  readonly highlighted: string
}

/**
 * Creates the state of the comparison screen, with the already simulated `left` on the left and `right` on the right.
 * Simulates `right` in its default configuration (preset 0). If both are the same system, uses the preset after
 * `left.preset` instead, so that the sides differ.
 */
export const simulateComparison = (left: SimulatedSystem, right: AtlasSystem): AtlasComparisonScreenState => ({
  comparedSystems: [
    left,
    right.id === left.system.id ? runExperimentsOnNextPreset(left) : runExperimentsOnPreset(right, 0),
  ],
  row: 0,
})

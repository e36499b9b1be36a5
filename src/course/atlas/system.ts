import type { LabDefinition } from '../../lab/definition/lab-schema.ts'

/** One configuration of a real system, modelled as a lab. */
export interface AtlasPreset {
  /** The configuration's display name, in the real system's terms. */
  readonly setting: string
  /** The preset's CAP or PACELC classification, as far as one applies. */
  readonly label: string
  /** Tells the learner what to notice when this configuration is partitioned. */
  readonly says: string
  readonly lab: LabDefinition
}

/** A real system described in the atlas. */
export interface AtlasSystem {
  readonly id: string
  readonly name: string
  /** The name that is turned into a link to this system wherever a lesson mentions it. */
  readonly mentionedAs: string
  readonly about: string
  readonly duringPartition: string
  readonly withoutPartition: string
  /** What each setting does, by its name in the real system. */
  readonly settings: { readonly [name: string]: string }
  /** A way in which the system can go wrong, and the source that reports it. */
  readonly failure: { readonly says: string; readonly source: string }
  /** Prose about what the simulation omits or simplifies. */
  readonly leftOut: string
  /** The real product's tested version, and what the atlas `says` of its behaviour. Null if it was not tested. */
  readonly comparedWith: { readonly version: string; readonly says: string } | null
  readonly sources: readonly string[]
  readonly presets: readonly AtlasPreset[]
}

export const presetsOf = (atlas: readonly AtlasSystem[]): readonly AtlasPreset[] =>
  atlas.flatMap(({ presets }) => presets)

/** The section headings of a system's description, by the field of `AtlasSystem` that each section shows. */
export const ATLAS_HEADINGS = {
  duringPartition: 'During a partition',
  withoutPartition: 'Without a partition',
  settings: 'Settings that matter',
  failure: 'What can go wrong',
  leftOut: 'What the model leaves out',
} as const

export const SIMULATION_ASSUMPTIONS_NOTE =
  'The results come from a model, not from the product. Alice stays with n1, and Bob with n2. Where there is a leader, it is n1 at first. Only Bob retries. Messages take 10 ms, and disks take no time. Where the product reports an error, the model may just not answer. A Raft follower learns of a commit only with the next heartbeat.'

/** Shown with the partition experiment's results, in which "cut" labels the requests at the partition's start. */
export const OVERLAPPING_REQUESTS_NOTE =
  'The three requests at "cut" start within half a second, and do not wait for each other.'

const PACELC_NOTE =
  'The letters of PACELC describe a setting, never a whole product. In a partition (P) a system stays available (A), or refuses requests to stay as consistent as it usually is (C). Else (E), it prefers low latency (L) or consistency (C).'

const LABEL_EXPLANATIONS = {
  'PC/EL': 'So PC/EL allows stale reads.',
  almost: '"Almost" means that there are exceptions.',
  'for writes': '"For writes" means that reads get no such promise.',
  neither: '"Neither CP nor AP" refuses some requests and can still lose confirmed writes.',
  'split brain': 'In a split brain, two primaries confirm writes by accident.',
}

/** Explains the CAP and PACELC labels, such as `PC/EL`, of these system configurations. */
export const explainPresetLabels = (presets: readonly AtlasPreset[]): string => {
  const used = Object.entries(LABEL_EXPLANATIONS).filter(([part]) => presets.some(({ label }) => label.includes(part)))
  return [PACELC_NOTE, ...used.map(([, explanation]) => explanation)].join(' ')
}

/** Tells the learner how the real products were put through the atlas's partition and fault-free experiments. */
export const COMPARISON_METHOD_NOTE =
  'Real servers, 10 ms apart in network namespaces, went through the same two experiments. For each setting, n1 was cut off three times. The machine was busy, so times are given as ranges.'

export const comparisonHeading = ({ name }: AtlasSystem, version: string): string => `Compared with ${name} ${version}`

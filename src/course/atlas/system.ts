import type { LabDefinition } from '../../lab/definition/lab-schema.ts'

/** One configuration of a real system, modelled as a lab. */
export interface AtlasPreset {
  /** For example `defaults` or `durable writes`. */
  readonly name: string
  /** For example `PC/EC` or `almost PC/EL`. If no class fits, a phrase such as `split brain`. */
  readonly pacelcClass: string
  /** A sentence or two for the learner about how this configuration behaves during a partition. */
  readonly description: string
  /** The duration of a partition that is long enough for all of the system's timeouts to expire. */
  readonly timeoutsExpireMs: number
  /**
   * Whether the server n1 accepts writes from its client, Alice. If n1 is read-only, as a DNS cache is, only the other
   * client, Bob, writes.
   */
  readonly aliceWrites: boolean
  readonly lab: LabDefinition
}

/** A real product, such as etcd, as the atlas describes and models it. `netsplit atlas --json` prints these fields. */
export interface AtlasSystem {
  readonly id: string
  readonly name: string
  /** The name that is turned into a link to this system wherever a lesson mentions it. */
  readonly mentionedAs: string
  /** What the product is. */
  readonly about: string
  readonly duringPartition: string
  readonly withoutPartition: string
  /** Descriptions of the real product's main options, by name. For display only: the simulation does not read them. */
  readonly settings: { readonly [name: string]: string }
  /** A way in which the system can go wrong. `says` describes the failure, and `source` cites a report of it. */
  readonly failure: { readonly says: string; readonly source: string }
  /** Prose about what the simulation omits or simplifies. */
  readonly leftOut: string
  /** The outcome of running the atlas's experiments on the real product; null if that was not done. */
  readonly comparedWith: {
    /** The version of the product that was tested. */
    readonly version: string
    /** Prose about how its results compare with the simulation's. */
    readonly says: string
  } | null
  /** Citations for the description as a whole. */
  readonly sources: readonly string[]
  /** The configurations that are simulated. */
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

/** The simplifications that all systems' models share. The text is shown with each system's own `leftOut`. */
export const ATLAS_MODEL_CAVEATS =
  'The results come from a model, not from the product. Alice stays with n1, and Bob with n2. Where there is a leader, it is n1 at first. Only Bob retries. Messages take 10 ms, and disks take no time. Where the product reports an error, the model may just not answer. A Raft follower learns of a commit only with the next heartbeat.'

/** Tells the learner that the first three requests of the partition experiment (those of the phase `cut`) overlap. */
export const OVERLAPPING_REQUESTS_CAVEAT =
  'The three requests at "cut" start within half a second, and do not wait for each other.'

const PACELC_INTRODUCTION =
  'The letters of PACELC describe a setting, never a whole product. In a partition (P) a system stays available (A), or refuses requests to stay as consistent as it usually is (C). Else (E), it prefers low latency (L) or consistency (C).'

const EXPLANATION_BY_PHRASE = {
  'PC/EL': 'So PC/EL allows stale reads.',
  almost: '"Almost" means that there are exceptions.',
  'for writes': '"For writes" means that reads get no such promise.',
  neither: '"Neither CP nor AP" refuses some requests and can still lose confirmed writes.',
  'split brain': 'In a split brain, two primaries confirm writes by accident.',
}

/**
 * A paragraph that tells the learner how to read these presets' PACELC classes. It explains the letters, and then any
 * unusual wording. For the class "almost PC/EC", for example, it adds a sentence on what "almost" means.
 */
export const explainPacelcClasses = (presets: readonly AtlasPreset[]): string => {
  const used = Object.entries(EXPLANATION_BY_PHRASE).filter(([phrase]) =>
    presets.some(({ pacelcClass }) => pacelcClass.includes(phrase)),
  )
  return [PACELC_INTRODUCTION, ...used.map(([, explanation]) => explanation)].join(' ')
}

/** A paragraph for the learner on how the atlas's simulations were checked against real products, such as etcd. */
export const HOW_REAL_SYSTEMS_WERE_TESTED =
  'Real servers, 10 ms apart in network namespaces, went through the same two experiments. For each setting, n1 was cut off three times. The machine was busy, so times are given as ranges.'

/** The heading of the section that compares a system's simulation with this version of the real product. */
export const realServerComparisonHeading = ({ name }: AtlasSystem, version: string): string =>
  `Compared with ${name} ${version}`

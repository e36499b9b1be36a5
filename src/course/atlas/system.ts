import type { LabDefinition } from '../../lab/definition/lab-schema.ts'

/** One configuration of a real system, modelled as a lab. */
export interface AtlasPreset {
  /** For example `defaults` or `durable writes`. */
  readonly name: string
  /** For example `PC/EC` or `almost PC/EL`. If no class fits, a phrase such as `split brain`. */
  readonly pacelcClass: string
  /** A sentence or two about how this configuration behaves during a partition. */
  readonly description: string
  /** The duration of a partition that is long enough for all of the system's timeouts to expire. */
  readonly timeoutsExpireMs: number
  /** False if Alice's server, n1, is read-only, as a DNS cache is. */
  readonly aliceWrites: boolean
  readonly lab: LabDefinition
}

/** A real product, such as etcd. `netsplit atlas --json` prints these fields. */
export interface AtlasSystem {
  readonly id: string
  readonly name: string
  /** The name that becomes a link wherever a lesson mentions it. */
  readonly mentionedAs: string
  readonly about: string
  readonly duringPartition: string
  readonly withoutPartition: string
  /** The real product's main options. For display only: the simulation does not read them. */
  readonly settings: { readonly [name: string]: string }
  /** `says` describes a way in which the system can go wrong, and `source` cites a report of it. */
  readonly failure: { readonly says: string; readonly source: string }
  readonly leftOut: string
  /** How the real product's results compare with the simulation's; null if it was not tested. */
  readonly comparedWith: {
    readonly version: string
    readonly says: string
  } | null
  readonly sources: readonly string[]
  readonly presets: readonly AtlasPreset[]
}

export const presetsOf = (atlas: readonly AtlasSystem[]): readonly AtlasPreset[] =>
  atlas.flatMap(({ presets }) => presets)

export const ATLAS_HEADINGS = {
  duringPartition: 'During a partition',
  withoutPartition: 'Without a partition',
  settings: 'Settings that matter',
  failure: 'What can go wrong',
  leftOut: 'What the model leaves out',
} as const

/** The simplifications that all models share. */
export const ATLAS_MODEL_CAVEATS =
  'The results come from a model, not from the product. Alice stays with n1, and Bob with n2. Where there is a leader, it is n1 at first. Only Bob retries. Messages take 10 ms, and disks take no time. Where the product reports an error, the model may just not answer. A Raft follower learns of a commit only with the next heartbeat.'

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

export const explainPacelcClasses = (presets: readonly AtlasPreset[]): string => {
  const used = Object.entries(EXPLANATION_BY_PHRASE).filter(([phrase]) =>
    presets.some(({ pacelcClass }) => pacelcClass.includes(phrase)),
  )
  return [PACELC_INTRODUCTION, ...used.map(([, explanation]) => explanation)].join(' ')
}

export const HOW_REAL_SYSTEMS_WERE_TESTED =
  'Real servers, 10 ms apart in network namespaces, went through the same two experiments. For each setting, n1 was cut off three times. The machine was busy, so times are given as ranges.'

export const realServerComparisonHeading = ({ name }: AtlasSystem, version: string): string =>
  `Compared with ${name} ${version}`

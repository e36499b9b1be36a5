import type { JsonObject } from '../kernel/json.ts'

/** A consistency model that every run satisfies, or a finding that no run shows. */
export type Guarantee =
  | 'linearizable'
  | 'causal'
  | 'stale-read'
  | 'new-then-old'
  | 'acked-write-lost'
  | 'dirty-read'
  | 'duplicate-applied'
  | 'lost-update'
  | 'split-brain'
  | 'disagreement'

/** What a protocol's guarantees depend on, besides its own options. */
export interface Circumstances {
  /** The options of every node that runs one of these protocols. */
  configsOf(...protocols: readonly string[]): readonly JsonObject[]
  /** How many nodes run the protocol `server`. Each has data of its own. */
  readonly servers: number
  readonly crashes: boolean
  readonly changesAddresses: boolean
  /** No command does anything but make a node lie, or stop lying. */
  readonly onlyLies: boolean
  readonly clocksAgree: boolean
  /** Infinity if messages can be lost, or their delay has no bound. */
  readonly maxDelayMs: number
  /** A request can reach a store twice, as a retry or as a copy that the network made. */
  readonly repeats: boolean
  /** Every request carries an idempotency key. */
  readonly hasKeys: boolean
  /** A client may read, and then write in a request of its own. No isolation level protects such an update. */
  readonly updatesInTwoRequests: boolean
  readonly changesPrimary: boolean
  /** How many nodes lie, have their state corrupted or lose their disks. */
  readonly traitors: number
}

export const FRESH: readonly Guarantee[] = ['linearizable', 'stale-read', 'new-then-old']
export const DURABLE: readonly Guarantee[] = ['acked-write-lost', 'dirty-read']
export const ONCE: readonly Guarantee[] = ['duplicate-applied']
export const AGREED: readonly Guarantee[] = ['split-brain', 'disagreement']
export const ALL: readonly Guarantee[] = [...FRESH, 'causal', ...DURABLE, ...ONCE, 'lost-update', ...AGREED]

export const when = (
  condition: unknown,
  ...groups: readonly (Guarantee | readonly Guarantee[])[]
): readonly Guarantee[] => (condition ? groups.flat() : [])

export const allBut = (lost: readonly Guarantee[]): readonly Guarantee[] => ALL.filter(name => !lost.includes(name))

/** A write that is carried out a second time can undo a later one, so reads suffer too. */
export const unlessRepeated = (guarantees: readonly Guarantee[], isRepeated: boolean): readonly Guarantee[] =>
  isRepeated ? guarantees.filter(name => DURABLE.includes(name) || AGREED.includes(name)) : guarantees

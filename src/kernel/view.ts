import type { NodeId, RequestId } from './ids.ts'
import type { Json } from './json.ts'

/** One node's copy of one key. */
export interface KeyCopy {
  readonly value: Json
  /** The version in the protocol's own terms, short enough to show: `t3 i7`, `1402.0@n2`, `v5`. */
  readonly version: string
  /** The client operation that wrote it; null for the initial value. */
  readonly op: RequestId | null
  /** Concurrent values kept side by side (Dynamo siblings), each with the operation that wrote it. */
  readonly siblings?: readonly { readonly value: Json; readonly op: RequestId | null }[]
  /** True while the copy may still be rolled back (not committed). */
  readonly tentative?: boolean
}

/**
 * A label and a value that a node displays on its card or in a panel, such as `log 3/5`. `NodeView.facts` lists the
 * most important first.
 */
export interface Fact {
  readonly label: string
  /** The text to display. Code should not parse it, but read `amount` or `Protocol.details`. */
  readonly value: string
  /**
   * The number that `value` starts with, in the unit shown: 25 for `25%`. The functions in facts.ts keep `value` and
   * `amount` consistent.
   */
  readonly amount?: number
}

/**
 * Every role that a node's card can show, named as in the protocol's paper if there is one. A few are states, which are
 * listed so that labs can select nodes by them. Add the roles of a new protocol here, so that labs can refer to them,
 * as in `crash(leader)`.
 */
export const ROLES = [
  'leader',
  'follower',
  'candidate',
  'pre-candidate',
  'primary',
  'backup',
  'replica',
  'server',
  'client',
  'service',
  'balancer',
  'router',
  'cache',
  'registry',
  'archive',
  'monitor',
  'storage',
  'lock-service',
  'holder',
  'sender',
  'receiver',
  'attacker',
  'commander',
  'lieutenant',
  'miner',
  'merchant',
  // A node's progress in rotating a root certificate: it trusts only the old root (`old`), trusts both (`ready`), also
  // presents a new certificate (`moved`), and finally trusts only the new root (`new`).
  'old',
  'ready',
  'new',
  'moved',
  // The state of an on-call team: its alarm is off (`quiet`) or on (`ringing`), or it has filed a ticket and is
  // `waiting` for the fix.
  'quiet',
  'ringing',
  'waiting',
] as const

type Role = (typeof ROLES)[number]

/** What panels and detectors may know about a node. The rest of its state is private to its protocol. */
export interface NodeView {
  readonly role: Role | 'down'
  /**
   * Set while the node believes that it is in charge, as a leader or a lock holder does: of what (`*` for everything),
   * and in which term or epoch.
   */
  readonly authority?: { readonly over: string; readonly term: number }
  /** The node's current term or epoch, if its protocol has them, whether or not the node is in charge. */
  readonly term?: number
  /** For a client, the server that it is talking to. */
  readonly currentServer?: NodeId | null
  /**
   * The correction that a clock synchronisation protocol adds to the node's clock, in microseconds. The node cannot
   * know its remaining clock error, so the stage computes the error from this value. A card's template can show the
   * error as `{clock}`.
   */
  readonly clockCorrectionUs?: number
  /** The node's copies of the stored data, by key. */
  readonly values: { readonly [key: string]: KeyCopy }
  readonly facts: readonly Fact[]
}

import type { NodeId, RequestId } from './ids.ts'
import type { Json } from './json.ts'

export interface ReplicaValue {
  readonly value: Json
  /** The client operation that wrote the value; null for the initial value. */
  readonly op: RequestId | null
  /** Concurrent values kept side by side (Dynamo siblings), each with the operation that wrote it. */
  readonly siblings?: readonly { readonly value: Json; readonly op: RequestId | null }[]
  /** True while the value is uncommitted, and so may still be rolled back. */
  readonly tentative?: boolean
}

/** A labelled value that a node shows on its card or in a panel, such as `queue 3`. */
export interface Fact {
  readonly label: string
  /** The text to display. Code that needs the data reads `amount` or `Protocol.details` instead. */
  readonly value: string
  /** The number that `value` starts with, in the unit shown: 25 for `25%`. */
  readonly amount?: number
  /** What `amount` cannot exceed, if `value` shows it: 5 for `3/5`. */
  readonly limit?: number
}

/**
 * The names follow the protocol's paper if there is one. These roles can change during a run, unlike the fixed `role`
 * that a lab file assigns to a node.
 */
const PROTOCOL_ROLES = [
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
  'broker',
  'worker',
] as const

/**
 * States that a node can report in place of a role. They are listed so that commands can select them: `crash(ready)`.
 */
const SELECTABLE_STATES = [
  // The four steps in which a node replaces a root certificate:
  // - `old`: it trusts only the old root.
  // - `ready`: it trusts both roots, and still presents its old certificate.
  // - `moved`: it trusts both roots, and has moved to a certificate from the new one.
  // - `new`: it trusts only the new root.
  // - `hasty`: it presents the new certificate, but trusts only the old root.
  // - `strict`: it trusts only the new root, but presents the old certificate.
  'old',
  'ready',
  'moved',
  'new',
  'hasty',
  'strict',
  // The states of the on-call protocol, in which a node plays the team that monitors an online service:
  // - `quiet`: the team's alarm is off.
  // - `ringing`: the alarm is on, because the service has stopped answering.
  // - `waiting`: the team has filed a support ticket, and is waiting for a supplier to fix the problem.
  'quiet',
  'ringing',
  'waiting',
] as const

/** The words by which a lab command such as `crash(leader)` can select nodes. */
export const SELECTABLE_ROLES_AND_STATES = [...PROTOCOL_ROLES, ...SELECTABLE_STATES] as const

type RoleOrState = (typeof SELECTABLE_ROLES_AND_STATES)[number]

/** A summary of a node's state, for its card, the panels and the anomaly detectors. */
export interface NodeView {
  /** A protocol role such as `leader`, a state such as `waiting`, or `down` after a crash. */
  readonly role: RoleOrState | 'down'
  /**
   * Set while the node believes that it is a leader or lock holder. `over` is the key that it controls (`*` for all
   * keys), and `term` is the term or epoch in which it does so.
   */
  readonly authority?: { readonly over: string; readonly term: number }
  /** The current term or epoch, if the protocol has them, whether or not the node is a leader. */
  readonly term?: number
  /** For a client, or a service that calls others: the server that it is talking to. Null or absent if none. */
  readonly currentServer?: NodeId | null
  /** What a clock synchronisation protocol adds to the node's clock. `{clock}` on a card shows the remaining error. */
  readonly clockCorrectionUs?: number
  readonly values: { readonly [key: string]: ReplicaValue }
  /** The operations that the node has stored but not applied, such as the end of a Raft log after a restart. */
  readonly unapplied?: readonly RequestId[]
  /**
   * Set if concurrent writes are merged or kept side by side, so that none overwrites another. With `between-replicas`,
   * that holds only for writes that different replicas accepted.
   */
  readonly merges?: 'always' | 'between-replicas'
  /** Shown on the node's card, the most important first. */
  readonly facts: readonly Fact[]
}

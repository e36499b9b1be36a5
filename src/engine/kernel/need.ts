import type { NodeId } from './ids.ts'

/** A request needs `count` of the nodes `among`, which may include the node that has it. */
interface QuorumNeed {
  readonly kind: 'quorum'
  readonly count: number
  readonly among: readonly NodeId[]
}

/** A request has found all `count` workers busy. `awaited` is set if they are all waiting for the same node. */
export interface WorkerNeed {
  readonly kind: 'worker'
  readonly count: number
  readonly awaited?: NodeId | undefined
  /** Set if more than half of them are. */
  readonly mostlyAwaited?: NodeId | undefined
}

/** A request has found all `count` places of the queue taken. */
export interface RoomNeed {
  readonly kind: 'room'
  readonly count: number
}

/** What a node needs before it can serve a request. */
export type Need = QuorumNeed | WorkerNeed | RoomNeed

// The parts of a plan, with their machines.
import type { NodeId } from '#/engine/kernel/ids.ts'
import type { PartDefinition } from './schema.ts'

interface PartOfKind<Kind extends string> {
  readonly kind: Kind
  readonly name: string
  /** Its name in sentences. */
  readonly called: string
  /** Per machine. */
  readonly price: number
  readonly machines: readonly [Machine, ...Machine[]]
}

export interface Clients extends PartOfKind<'clients'> {
  readonly to: string
  readonly timeoutMs: number
  readonly retries: number
  readonly backoff: boolean
  readonly keys: boolean
}

export interface Balancer extends PartOfKind<'balancer'> {
  readonly to: string
  /** The interval between its health checks, or null if it makes none. */
  readonly checkMs: number | null
}

export interface App extends PartOfKind<'app'> {
  /** Per machine. */
  readonly workers: number
  readonly takesMs: number
  /** How long a worker stays occupied after a request. Scaling uses this in place of a fraction of a worker. */
  readonly restMs: number
  /** How many requests may wait for a worker; null for any number. */
  readonly shedAbove: number | null
}

export interface Cache extends PartOfKind<'cache'> {
  readonly of: string
  readonly ttlMs: number
  readonly coalesce: boolean
  readonly leases: boolean
}

export interface Queue extends PartOfKind<'queue'> {
  /** Each of these apps gets every message. */
  readonly consumers: readonly string[]
  readonly redeliverMs: number
  readonly maxDeliveries: number | null
}

export interface Provider extends PartOfKind<'provider'> {
  readonly takesMs: number
  readonly declinesEvery: number | null
  readonly verb: string
}

type Replication = NonNullable<Extract<PartDefinition, { kind: 'database' }>['replication']>

export interface Database extends PartOfKind<'database'> {
  /** `single` if it has one machine, whatever the file says. */
  readonly replication: Replication | 'single'
  readonly reads: 'latest' | 'nearest' | 'any'
  /** Whether concurrent writes to a list are merged, so that it keeps the items of both. */
  readonly merges: boolean
  /** Per machine, or null if it takes any load. `messages` include those of replication, and `queries` do not. */
  readonly capacity: {
    readonly perS: number
    readonly counts: 'queries' | 'messages'
    /** How long a query takes if it does not have to wait. Scaling changes `perS`, but not this. */
    readonly queryMs: number
  } | null
  readonly failoverMs: number
  readonly primaryCalled: string
}

/** Sends the jobs of an outbox to their queues. A file has no relays: the plan adds one for each such database. */
export interface Relay extends PartOfKind<'relay'> {
  readonly database: string
}

export type Part = Relay | Clients | Balancer | App | Cache | Queue | Provider | Database

export interface Machine {
  readonly id: NodeId
  readonly part: Part
  readonly place: string | undefined
}

/** A part, or only some of its machines. */
export type MachineGroup = { readonly machines: readonly Machine[] }

export type PartWith<Kind extends Part['kind']> = Extract<Part, { readonly kind: Kind }>

export const ofKind = <Kind extends Part['kind']>(kind: Kind, parts: Iterable<Part>): readonly PartWith<Kind>[] =>
  [...parts].filter((part): part is PartWith<Kind> => part.kind === kind)

export const idsOf = ({ machines }: Part): readonly NodeId[] => machines.map(({ id }) => id)

export const replicationOf = (part: Part): Database['replication'] | null =>
  part.kind === 'database' ? part.replication : null

export const primaryWordOf = (part: Part): string => (part.kind === 'database' ? part.primaryCalled : 'primary')

export const replicates =
  (...kinds: readonly Database['replication'][]) =>
  (part: Part): boolean =>
    part.kind === 'database' && kinds.includes(part.replication)

export const hasPrimaryAndReplicas = replicates('asynchronous', 'semi-synchronous', 'synchronous')

/** Whether another machine has to take over when one fails. */
export const failsOver = replicates('asynchronous', 'semi-synchronous', 'synchronous', 'majority')

/** One of two machines is never a majority, so a lone standby has to take over without a vote. */
export const takeoverNeedsMajority = (part: Part): boolean => hasPrimaryAndReplicas(part) && part.machines.length > 2

/** Whether a write is confirmed before any other machine has it. */
export const confirmsAlone = replicates('single', 'split', 'asynchronous', 'multi-primary')

/** Whether each of a database's machines takes writes. */
export const hasNoPrimary = replicates('leaderless', 'multi-primary', 'split')

export const isReplicated = (part: Part): boolean => part.kind === 'database' && !replicates('single', 'split')(part)

/** Whether reads may be answered by a machine that lacks the latest write. */
export const servesStaleReads = (part: Part): boolean =>
  part.kind === 'database' && part.reads !== 'latest' && part.machines.length > 1

/** Whether the messages of replication use up some of a database's capacity, beside its queries. */
export const countsReplication = (part: Part): boolean =>
  part.kind === 'database' && part.capacity?.counts === 'messages' && isReplicated(part)

/** 0 if none of these parts makes health checks. */
export const longestCheckMsOf = (parts: Iterable<Part>): number =>
  Math.max(0, ...ofKind('balancer', parts).flatMap(({ checkMs }) => checkMs ?? []))

import type { FindingName } from '../../check/finding.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { ClientRequest } from '../../kernel/operation.ts'
import type { ModelCheckerMessage } from './local-state.ts'
import type { PartitionChoice } from './partition-choices.ts'

/**
 * The faults that a search can inject, in addition to delaying and reordering messages. `cut` partitions the servers,
 * and `drop` loses one message. `crash` lets a server crash and restart. `disk` implies `crash`, and adds restarts with
 * an empty disk.
 */
export const MODEL_CHECKER_FAULT_KINDS = ['cut', 'crash', 'drop', 'disk'] as const
export type ModelCheckerFaultKind = (typeof MODEL_CHECKER_FAULT_KINDS)[number]

/** Defines a state space for the model checker: the finding to watch for, the requests and the faults allowed. */
export interface StateSpaceOptions {
  readonly finding: FindingName
  /**
   * The clients' requests. A client sends its requests in order, and has at most one outstanding. The search chooses
   * when each is sent.
   */
  readonly requests: readonly { readonly client: NodeId; readonly request: Omit<ClientRequest, 'id'> }[]
  readonly faults: readonly ModelCheckerFaultKind[]
  /** The maximum number of faults in one run. Heals and restarts do not count. */
  readonly maxFaults: number
  /**
   * If true, a timer can fire only when no message is in flight. If false or omitted, messages can be delayed
   * arbitrarily.
   */
  readonly deliversBeforeTimers?: boolean
  /** Whether a delivered message stays in the network and can be delivered again. Only tests set it. */
  readonly keepsMessages?: boolean
}

/** A transition from one state of the model checker to the next. A search packs it into an integer. */
export type SearchTransition =
  | { readonly type: 'deliver' | 'drop'; readonly message: ModelCheckerMessage }
  | { readonly type: 'timer'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'request'; readonly client: NodeId }
  | { readonly type: 'crash' | 'restart' | 'empty restart'; readonly node: NodeId }
  | { readonly type: 'cut'; readonly cut: PartitionChoice }
  | { readonly type: 'heal' }
  /**
   * Only the delay-bounded search has these four. It takes the messages in flight in the order in which the state lists
   * them, and may withhold the next one, which then stays undelivered until the end of the path. A replay skips these
   * transitions, so they need no `message`: it holds back whatever the path does not deliver.
   * - `withhold` withholds the next message, at a cost to the path.
   * - `isolate` cuts off the server that sent the next message.
   * - `withhold-isolated` withholds the next message at no cost, because it is to or from the isolated server.
   * - `end-isolation` reconnects the server once no message is in flight.
   */
  | { readonly type: 'withhold' | 'isolate' | 'withhold-isolated' | 'end-isolation' }

const KINDS = [
  'deliver',
  'drop',
  'timer',
  'request',
  'crash',
  'restart',
  'empty restart',
  'cut',
  'heal',
  'withhold',
  'isolate',
  'withhold-isolated',
  'end-isolation',
] as const

type TransitionType = SearchTransition['type']

/** The number that stands for each type of transition: its index in `KINDS`. */
export const KIND = Object.fromEntries(KINDS.map((type, kind) => [type, kind])) as {
  readonly [type in (typeof KINDS)[number]]: number
}

/**
 * Packs a transition into one integer. The operand is the index of its message, client, node or partition. For a timer,
 * it is `timerId * nodeCount + node`.
 */
export const encodeTransition = (kind: number, operand = 0): number => operand * KINDS.length + kind

export const typeOfTransition = (transition: number): TransitionType =>
  KINDS[transition % KINDS.length] as TransitionType

const operandOf = (transition: number): number => Math.floor(transition / KINDS.length)

/**
 * The lookup tables for decoding a transition. An encoded transition refers to its node, message, timer, client or
 * partition by an index into one of these.
 */
export interface TransitionTables {
  readonly nodeIds: readonly NodeId[]
  readonly messages: { at(id: number): ModelCheckerMessage }
  readonly timerNames: readonly string[]
  readonly clients: readonly { readonly node: number }[]
  readonly partitions: readonly PartitionChoice[]
}

/** Returns -1 if the encoded transition happens at no node, as with `cut` and `heal`. */
export const nodeIndexOfTransition = (transition: number, { nodeIds, messages, clients }: TransitionTables): number => {
  const operand = operandOf(transition)
  switch (typeOfTransition(transition)) {
    case 'deliver':
    case 'drop':
      return messages.at(operand).to
    case 'request':
      return clients[operand]?.node ?? -1
    case 'timer':
      return operand % nodeIds.length
    case 'crash':
    case 'restart':
    case 'empty restart':
      return operand
    default:
      return -1
  }
}

/** Unpacks a transition from its integer form (see `encodeTransition`). */
export const decodeTransition = (transition: number, tables: TransitionTables): SearchTransition => {
  const type = typeOfTransition(transition)
  const operand = operandOf(transition)
  const node = tables.nodeIds[nodeIndexOfTransition(transition, tables)] as NodeId
  switch (type) {
    case 'deliver':
    case 'drop':
      return { type, message: tables.messages.at(operand) }
    case 'timer':
      return { type, node, timer: tables.timerNames[Math.floor(operand / tables.nodeIds.length)] as string }
    case 'request':
      return { type, client: node }
    case 'cut':
      return { type, cut: tables.partitions[operand] as PartitionChoice }
    case 'heal':
    case 'withhold':
    case 'isolate':
    case 'withhold-isolated':
    case 'end-isolation':
      return { type }
    default:
      return { type, node }
  }
}

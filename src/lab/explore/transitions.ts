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
  /**
   * Whether a delivered message stays in the network and can be delivered again, as in many TLA+ specifications. A test
   * sets it in order to compare the number of states with that of TLC, the model checker of TLA+.
   */
  readonly allowsRedelivery?: boolean
}

/** A transition from one state of the model checker to the next. A search packs it into an integer. */
export type SearchTransition =
  | { readonly type: 'deliver' | 'drop'; readonly message: ModelCheckerMessage }
  | { readonly type: 'timer'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'request'; readonly client: NodeId }
  /** An `empty restart` is a restart with an empty disk. */
  | { readonly type: 'crash' | 'restart' | 'empty restart'; readonly node: NodeId }
  | { readonly type: 'cut'; readonly cut: PartitionChoice }
  | { readonly type: 'heal' }
  | MessageDelayTransition

/**
 * A transition that makes messages late, so that they arrive only after the last transition of the path. Unlike `drop`
 * and `cut`, it loses nothing and does not count as a fault. Only the delay-bounded search uses these: it delivers
 * messages promptly, except for the few that it chooses to delay.
 * - `withhold` delays the first message that the state lists as in flight.
 * - `isolate` starts to delay all messages to and from the server that sent that message.
 * - `withhold-isolated` delays one such message.
 * - `end-isolation` stops delaying that server's messages, once no message is in flight.
 *
 * They name no message or node, because the simulator's replay of a path does not need one. The replay holds back every
 * message that the path does not deliver.
 */
interface MessageDelayTransition {
  readonly type: 'withhold' | 'isolate' | 'withhold-isolated' | 'end-isolation'
}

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
 * What it takes to decode a transition that is packed into an integer. The integer refers to its node, message, timer,
 * client or partition by an index into one of these tables.
 */
export interface TransitionDecodingTables {
  readonly nodeIds: readonly NodeId[]
  readonly messages: { at(id: number): ModelCheckerMessage }
  readonly timerNames: readonly string[]
  readonly clients: readonly { readonly node: number }[]
  readonly partitions: readonly PartitionChoice[]
}

/**
 * The node at which an encoded transition happens, such as the receiver of a message, as an index into `nodeIds`.
 * Returns -1 if it happens at no single node, as with `cut` and `heal`.
 */
export const nodeIndexOfTransition = (
  transition: number,
  { nodeIds, messages, clients }: TransitionDecodingTables,
): number => {
  const operand = operandOf(transition)
  switch (typeOfTransition(transition)) {
    case 'deliver':
    case 'drop':
      return messages.at(operand).to
    case 'request':
      return clients[operand]?.node ?? -1
    case 'timer':
      // A timer's operand is `timerId * nodeCount + node`.
      return operand % nodeIds.length
    case 'crash':
    case 'restart':
    case 'empty restart':
      return operand
    default:
      return -1
  }
}

/** Unpacks a transition from the integer that `encodeTransition` made of its type and its operand. */
export const decodeTransition = (transition: number, tables: TransitionDecodingTables): SearchTransition => {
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
    // These have no operand, because the state in which they happen determines what they act on.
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

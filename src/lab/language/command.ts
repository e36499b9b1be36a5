import type { Json } from '../../kernel/json.ts'
import type { OperationKind } from '../../kernel/operation.ts'
import type { LinkSpec } from '../../sim/spec.ts'
import type { Condition } from './condition.ts'
import type { LinkSides } from './link-text.ts'
import type { MessageSelector } from './message-selector.ts'
import type { NodeSet } from './node-set.ts'

/**
 * An action on a run. Its targets are still words such as `n1` or `leader`, which the run resolves when the command is
 * due.
 */
export type Command =
  /**
   * Presses a lab key. If the letter is bound to commands, they run with times relative to the press. If it is bound to
   * a knob, the knob moves to its next value.
   */
  | { readonly verb: 'key'; readonly key: string }
  /**
   * Partitions the network. If one side is given, it is cut off from all other servers. If several are given, they are
   * cut off from one another. `oneWay` blocks only the first side's messages to the second.
   */
  | ({ readonly verb: 'cut' } & LinkSides)
  /** Restores the cut links between the groups of nodes in `sides`, or all cut links if it is empty. */
  | ({ readonly verb: 'heal' } & LinkSides)
  /** `default` restores the properties that the lab gives these links. */
  | ({ readonly verb: 'link'; readonly set: Partial<LinkSpec> | 'default' } & LinkSides)
  | { readonly verb: 'crash'; readonly nodes: NodeSet }
  | { readonly verb: 'restart'; readonly nodes: NodeSet; readonly disk: 'kept' | 'lost' }
  | { readonly verb: 'pause'; readonly nodes: NodeSet; readonly forMs?: number }
  | { readonly verb: 'resume'; readonly nodes: NodeSet }
  /** Every event takes the node `costMs` of processing time. 0 makes it fast again. */
  | { readonly verb: 'slow'; readonly nodes: NodeSet; readonly costMs: number }
  /** The nodes lose each message that they send, or receive, with this probability. */
  | {
      readonly verb: 'omit'
      readonly nodes: NodeSet
      readonly direction: 'send' | 'receive'
      readonly probability: number
    }
  /** Moves the nodes' clocks by `stepMs`, and sets their drift to `ratePpm` parts per million. */
  | { readonly verb: 'clock'; readonly nodes: NodeSet; readonly stepMs?: number; readonly ratePpm?: number }
  /** Overwrites the part of the nodes' state at `path`, such as `disk/currentTerm`. */
  | {
      readonly verb: 'corrupt'
      readonly nodes: NodeSet
      readonly path: readonly (string | number)[]
      readonly value: Json
    }
  /** Flips one bit of an integer in the node's state. Bit 0 is the least significant. */
  | {
      readonly verb: 'flip'
      readonly nodes: NodeSet
      readonly path: readonly (string | number)[]
      readonly bit: number
    }
  /** Makes the nodes Byzantine, until `honest`. `strategy` names how they lie, such as `equivocate`. */
  | { readonly verb: 'lie'; readonly nodes: NodeSet; readonly strategy: string }
  | { readonly verb: 'honest'; readonly nodes: NodeSet }
  /** Turns a knob to this value. */
  | { readonly verb: 'set'; readonly knob: string; readonly value: string }
  /**
   * Each of the clients makes this request. Writes without a `value` get generated values in turn: 1, 2, 3, or A, B, C
   * if the lab has `values: letters`.
   */
  | {
      readonly verb: 'request'
      readonly clients: NodeSet
      readonly kind: OperationKind
      readonly key: string
      readonly value?: Json
    }
  /** Acts on the messages that match `selector`. `deliver` makes them arrive now, and `garble` flips a bit in each. */
  | {
      readonly verb: 'message'
      readonly do: 'hold' | 'release' | 'deliver' | 'drop' | 'duplicate' | 'garble'
      readonly selector: MessageSelector
    }
  /** Routes the messages for a logical address, such as `store`, to this node, or nowhere if it is null. */
  | { readonly verb: 'address'; readonly address: string; readonly node: string | null }

/**
 * A position between two events of a run, given by simulated time. An event index would not do, because it shifts
 * whenever a fault adds or removes earlier events. In a script, `@500+2` is the position after the first two events at
 * 500 ms, and a plain `@500` is the position after all of them.
 */
export interface RunPosition {
  readonly atUs: number
  /** The position is after this many of the events at `atUs` (default: all), not counting the commands' own events. */
  readonly after?: number
}

/** The start of a run: time 0, before any of the events at that time. */
export const RUN_START: RunPosition = { atUs: 0, after: 0 }

/** When a command is executed. Times are microseconds of simulated time. */
export type CommandTiming =
  /** As soon as the command's targets exist: `crash(leader)` waits for a leader. This is the default. */
  | { readonly type: 'soon' }
  | ({ readonly type: 'at' } & RunPosition)
  /** Right after the event with this index in the run's trace. */
  | { readonly type: 'index'; readonly index: number }
  /** `delayUs` after the condition first holds. The condition is watched from the position `from` onwards. */
  | { readonly type: 'when'; readonly condition: Condition; readonly from: RunPosition; readonly delayUs: number }

/** A command with its timing, as in `crash(n1)@500`. */
export interface ScheduledCommand {
  readonly do: Command
  readonly when: CommandTiming
}

import type { FindingName } from '../../check/finding.ts'
import type { Consistency } from '../../check/verdict.ts'
import type { Json } from '../../kernel/json.ts'
import type { NodeStatus } from '../../kernel/trace.ts'
import type { MeasureSelector } from './measure-selector.ts'
import type { MessageSelector } from './message-selector.ts'
import type { NodeSet } from './node-set.ts'
import type { OperationSelector } from './operation-selector.ts'

/**
 * What a condition can test about a client's request. `ok` succeeded, `fail` was refused, and `open` is still waiting
 * for its reply. `unknown` means that the client gave up, or that the run ended first. `invoked` matches every request,
 * and `returned` every one that has a reply.
 */
export type OperationStatus = 'ok' | 'fail' | 'unknown' | 'open' | 'invoked' | 'returned'

/**
 * A predicate on a run, evaluated just after one of its events. Lab files use conditions to say when a goal is reached,
 * when a command is due, which answer to a prediction is right and what a simulation must show.
 */
export type Condition =
  /** The finding has occurred at least `min` times (default 1), counting only occurrences that pass all filters. */
  | {
      readonly type: 'see'
      readonly finding: FindingName
      /** The client that experienced the finding, such as the reader in a stale read, is in this set. */
      readonly by?: NodeSet
      /** The finding involves a node in this set. */
      readonly at?: NodeSet
      readonly key?: string
      readonly min?: number
      /**
       * Counts only findings strictly before `beforeMs` and strictly after `afterMs`, both from the start of the run.
       */
      readonly beforeMs?: number
      readonly afterMs?: number
    }
  /** At least `min` (default 1) of the selected operations have the status `is` and pass the optional filters. */
  | {
      readonly type: 'operation'
      readonly selector: OperationSelector
      readonly is: OperationStatus
      /** Only reads that returned this value, and other operations that had it as their input. */
      readonly value?: Json
      readonly key?: string
      /** Only operations that a node in this set served. */
      readonly servedBy?: NodeSet
      /** Only operations invoked after the last command with this verb. */
      readonly after?: string
      readonly min?: number
    }
  /** Every node of the set has this role (or status) now. */
  | { readonly type: 'is'; readonly nodes: NodeSet; readonly is: NodeStatus | string }
  /** Every node of the set currently stores this value for the key, possibly as one of several concurrent versions. */
  | { readonly type: 'has'; readonly nodes: NodeSet; readonly key: string; readonly value: Json }
  /**
   * Every node of the set shows this value now for the fact labelled `fact`, such as `commitIndex`, in its protocol's
   * view.
   */
  | { readonly type: 'shows'; readonly nodes: NodeSet; readonly fact: string; readonly value: string }
  /** No direct link from a node in `nodes` to a node in `to` is cut. Indirect paths do not count. */
  | { readonly type: 'reaches'; readonly nodes: NodeSet; readonly to: NodeSet }
  /** The latest event sent, delivered or lost a matching message. */
  | { readonly type: 'message'; readonly happened: 'sent' | 'delivered' | 'lost'; readonly selector: MessageSelector }
  /** The checker of this consistency model currently gives this answer for the run's history. */
  | { readonly type: 'verdict'; readonly consistency: Consistency; readonly answer: 'holds' | 'violated' | 'unknown' }
  | { readonly type: 'knob'; readonly knob: string; readonly value: string }
  /** A comparison of a run's metric with a constant, as in `measure latency p99 <= 100`. */
  | {
      readonly type: 'measure'
      readonly measure: MeasureSelector
      readonly compare: '>=' | '<=' | '='
      readonly number: number
    }
  /** A command with this verb has been executed (`cut`, `crash`, `drop`, ...). */
  | { readonly type: 'did'; readonly verb: string }
  /** A fault is currently active (`faulty` in a lab file) or, if `is` is false, none is (`calm`). */
  | { readonly type: 'faulty'; readonly is: boolean }
  | { readonly type: 'ended' }
  | { readonly type: 'all'; readonly of: readonly Condition[] }
  | { readonly type: 'any'; readonly of: readonly Condition[] }
  | { readonly type: 'not'; readonly of: Condition }

export type ConditionOf<Type extends Condition['type']> = Extract<Condition, { readonly type: Type }>

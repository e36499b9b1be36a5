import type { RequestId } from '../kernel/ids.ts'
import type { Operation } from '../kernel/operation.ts'

/** The consistency models that can be checked, each with its meaning in one line. */
export const CONSISTENCY_MODEL_DESCRIPTIONS = {
  linearizable: 'every operation seems to happen at one moment between its call and its answer',
  sequential: "one order of all operations explains every answer and keeps each client's own order",
  causal: 'nobody sees an effect without its cause',
  'read-your-writes': 'after a write, its client reads that value or a newer one',
  'monotonic-reads': 'after a read, its client never reads an older value',
  'monotonic-writes': "nobody sees a client's second write without the first",
  'writes-follow-reads': 'nobody sees a write without the value that its client had read before',
} as const

export type ConsistencyModelName = keyof typeof CONSISTENCY_MODEL_DESCRIPTIONS

/** The values of `--consistency` in `netsplit check`. `sessions` means all four session guarantees. */
export type RequestedConsistency = 'linearizable' | 'sequential' | 'causal' | 'sessions'

/**
 * A counterexample, with an explanation that a learner can follow. `netsplit check` prints it as JSON, under
 * `evidence`, so the fields cannot be renamed.
 */
export interface ViolationEvidence {
  /** The operations to show: the conflicting operations, and possibly others around them for context. */
  readonly ops: readonly Operation[]
  /** The key on which the operations conflict, or several separated by commas. */
  readonly key: string
  /**
   * The ids of the operations in `ops` that clash, meaning that no order makes all of their responses legal. The first
   * id is the operation to blame, such as a stale read.
   *
   * Empty if the checker proved the violation, but was interrupted or was told not to look for these operations.
   */
  readonly clash: readonly RequestId[]
  readonly explanation: string
}

/**
 * An object whose history the linearizability check has neither accepted nor rejected, and how far the check got. An
 * object is one key, or several keys that transactions tie together. The field names are fixed by the JSON output of
 * `netsplit check`.
 */
export interface UndecidedObject {
  /** The object's key, or its keys joined by commas: `x,y`. */
  readonly key: string
  /** The number of operations on the object. */
  readonly operations: number
  /** The number of operations in the longest prefix of the object's history that is known to be linearizable. */
  readonly explained: number
  /**
   * The end of the longest prefix of the object's history that is known to be linearizable. Null if there is no such
   * prefix yet.
   */
  readonly untilUs: number | null
}

/** What the linearizability check has established if it ends without a decision, for example at a time limit. */
export interface PartialLinearizabilityResult {
  /** The keys for which linearizability has been proved to hold. The name is fixed by the JSON of `netsplit check`. */
  readonly holds: readonly string[]
  readonly undecided: readonly UndecidedObject[]
}

/**
 * A checker's result. `unknown` means that the search was stopped or ran out of steps or memory, or that the check does
 * not apply to the history. `steps` is the work done, in the checker's own unit.
 *
 * `netsplit check` prints verdicts as JSON, so the field names in this file cannot change.
 */
export type ConsistencyVerdict =
  | { readonly answer: 'holds'; readonly consistency: ConsistencyModelName; readonly steps: number }
  | {
      readonly answer: 'violated'
      readonly consistency: ConsistencyModelName
      readonly steps: number
      readonly evidence: ViolationEvidence
    }
  | {
      readonly answer: 'unknown'
      readonly consistency: ConsistencyModelName
      readonly steps: number
      readonly why: string
      /** What had been proved before the check gave up. Only the linearizability check provides this. */
      readonly known?: PartialLinearizabilityResult
    }

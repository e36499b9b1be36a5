import type { RequestId } from '../kernel/ids.ts'
import type { Operation } from '../kernel/operation.ts'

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

/** `sessions` means all four session guarantees. */
export type RequestedConsistency = 'linearizable' | 'sequential' | 'causal' | 'sessions'

/** A counterexample, with an explanation that a learner can follow. */
export interface ViolationEvidence {
  /** The conflicting operations, and possibly others around them for context. */
  readonly ops: readonly Operation[]
  /** Several keys are separated by commas. */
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

/** An object is one key, or several keys that transactions tie together. */
export interface UndecidedObject {
  /** Several keys are joined by commas: `x,y`. */
  readonly key: string
  readonly operations: number
  /** The number of operations in the longest prefix of the object's history that is known to be linearizable. */
  readonly explained: number
  /** The end of that prefix, or null if there is none yet. */
  readonly untilUs: number | null
}

/** What had been established when the check ended without a decision. */
export interface PartialLinearizabilityResult {
  /** The keys that have been proved linearizable. */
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
      /** Only the linearizability check provides this. */
      readonly known?: PartialLinearizabilityResult
    }

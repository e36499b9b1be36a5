import type { NodeId, RequestId } from '../kernel/ids.ts'
import type { TraceEvent } from '../kernel/trace.ts'
import type { DetectorContext } from './detector-context.ts'

/** The kinds of finding: anomalies and other notable things in a run. Each detector has a full `definition`. */
export type FindingName =
  | 'stale-read'
  // A new/old inversion: a read returns an older value than an earlier read did.
  | 'new-then-old'
  | 'acked-write-lost'
  | 'unacked-but-kept'
  | 'dirty-read'
  | 'lost-update'
  | 'invariant-broken'
  // Two nodes both act as the leader.
  | 'split-brain'
  // Two nodes both believe that they are the leader, whether or not they act on it.
  | 'two-leaders'
  // Replicas hold different values for a key.
  | 'diverged'
  | 'converged'
  | 'refused-at-live-node'
  | 'duplicate-applied'
  | 'out-of-order'
  | 'false-suspicion'
  // Two correct nodes decide different values in a consensus protocol.
  | 'disagreement'

/** An anomaly or other notable thing that a detector found in a run, with its evidence. */
export interface Finding {
  readonly name: FindingName
  readonly atUs: number
  /** The `TraceEvent.index` of the event at which the finding occurred. */
  readonly atIndex: number
  /** The client that suffered the anomaly, such as the reader of a stale value, and not the one that caused it. */
  readonly by?: NodeId
  /** The nodes involved, such as both leaders in a split brain. */
  readonly nodes: readonly NodeId[]
  readonly key?: string
  readonly ops: readonly RequestId[]
  /** False while later events could still retract the finding, as when a lost write may yet turn up. */
  readonly final: boolean
  /** One or two sentences with names, values and times, such as `Bob read 1 at 1.42 s.` */
  readonly evidence: string
}

/**
 * A fold over the events of a run that detects one kind of finding. Its state is immutable, and `observe` returns the
 * same state if nothing changed.
 */
export interface Detector<State = unknown> {
  readonly name: FindingName
  /** A definition of one or two sentences, for the glossary. */
  readonly definition: string
  readonly initial: State
  observe(state: State, event: TraceEvent, context: DetectorContext): State
  /** All findings so far, earliest first. */
  report(state: State, context: DetectorContext): readonly Finding[]
  /**
   * An optimisation. In most events a node only sends messages and sets timers, which few detectors care about. Until
   * the simulation time that this returns, the caller need not call `observe` for such an event, unless it ends the
   * run. Infinity always allows that skipping. 0, the default, never does.
   */
  allowsSkippingUntilUs?(state: State): number
}

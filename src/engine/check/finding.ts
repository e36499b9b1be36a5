import type { NodeId, RequestId } from '../kernel/ids.ts'
import type { TraceEvent } from '../kernel/trace.ts'
import type { DetectorContext } from './detector-context.ts'

/**
 * Anomalies and other notable things in a run. Each is explained by the `definition` of its detector in `findings/`.
 */
export type FindingName =
  | 'stale-read'
  | 'new-then-old'
  | 'acked-write-lost'
  | 'unacked-but-kept'
  | 'dirty-read'
  | 'lost-update'
  | 'invariant-broken'
  | 'split-brain'
  | 'two-leaders'
  | 'diverged'
  | 'converged'
  | 'refused-at-live-node'
  | 'duplicate-applied'
  | 'out-of-order'
  | 'false-suspicion'
  | 'disagreement'

export interface Finding {
  readonly name: FindingName
  readonly atUs: number
  /** A `TraceEvent.index`. */
  readonly atIndex: number
  /** The affected client, as in "a stale read by Alice". The name is fixed by the JSON output of `netsplit run`. */
  readonly by?: NodeId
  readonly nodes: readonly NodeId[]
  readonly key?: string
  readonly ops: readonly RequestId[]
  /** False while later events could still retract or amend the finding, as when a lost write may yet turn up. */
  readonly final: boolean
  /** One or two sentences with names, values and times, such as `Bob read 1 at 1.42 s.` */
  readonly evidence: string
}

/** A fold over the events of a run. Its state is immutable, and `observe` returns the same state if nothing changed. */
export interface Detector<State = unknown> {
  readonly name: FindingName
  /** One or two sentences, for the glossary. */
  readonly definition: string
  readonly initial: State
  observe(state: State, event: TraceEvent, context: DetectorContext): State
  /** All findings so far, earliest first. */
  report(state: State, context: DetectorContext): readonly Finding[]
  /**
   * Until this simulation time, `observe` is not called for events in which a node only sends messages and sets timers.
   * Infinity skips them all, and 0 (the default) none. Called again after each `observe`.
   */
  eventSkippingDeadlineUs?(state: State): number
}

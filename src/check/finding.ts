import type { NodeId, RequestId } from '../kernel/ids.ts'
import type { TraceEvent } from '../kernel/trace.ts'
import type { DetectorContext } from './detector-context.ts'

/** The kinds of finding: anomalies and other notable things in a run. Each is defined by its detector. */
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

/** An anomaly or other notable thing that a detector found in a run, with its evidence. */
export interface Finding {
  readonly name: FindingName
  readonly atUs: number
  /** The `TraceEvent.index` of the event at which the finding occurred. */
  readonly atIndex: number
  /** The affected client, such as the reader of a stale value. */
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
}

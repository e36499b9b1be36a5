import type { NodeId, RequestId } from '../../../kernel/ids.ts'
import { memoizeWeakly } from '../../../kernel/memoize-last.ts'
import type { Operation } from '../../../kernel/operation.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import type { Flight, Traffic } from '../../../lab/reasons/traffic.ts'
import type { FailedRequest } from './causes.ts'

/** `index` is that of the event at which the fact becomes true. */
export type AccountFact = { readonly index: number } & (
  | FailedRequest
  | { readonly kind: 'copies under way'; readonly receivers: readonly NodeId[] }
  | { readonly kind: 'only copy' | 'carried out late' | 'outranked'; readonly client: NodeId }
  | { readonly kind: 'forwarded'; readonly client: NodeId; readonly message: Flight }
  | { readonly kind: 'answered'; readonly client: NodeId; readonly requestId: RequestId }
  /** `dropped` is the learner's drop, and `lost` the loss of a message to which nobody awaits an answer. */
  | { readonly kind: 'dropped' | 'lost'; readonly message: Flight }
  /** The message arrives all the same, because it left before a cut, or because its receiver restarted `in time`. */
  | { readonly kind: 'past the cut' | 'in time'; readonly message: Flight }
  /** After a repair, the message brings a replica what it has missed. */
  | { readonly kind: 'caught up'; readonly message: Flight }
  | { readonly kind: 'resent'; readonly message: Flight; readonly next: Flight }
  /** The story's own repair has ended the learner's fault. Without `nodes`, that was a cut. */
  | { readonly kind: 'undone'; readonly nodes: readonly NodeId[] }
  /** A leader steps down, because `by` has started an election. */
  | { readonly kind: 'deposed'; readonly by: NodeId }
  /** A write is reported lost after a repair. `isCertain` is true if the trace shows that it was lost before. */
  | { readonly kind: 'late report'; readonly isCertain: boolean }
  /** The learner's "heal everything" has also ended the story's lies. */
  | { readonly kind: 'honest again'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'recovered'; readonly requestId: RequestId }
)

// The facts of every action are found again after each move. These short lists save each a search of the whole run.
export const copiesIn = memoizeWeakly(({ flights }: Traffic) =>
  flights.filter(({ info }) => info.purpose === 'replicate' || info.purpose === 'repair'),
)
export const faultEventsIn = memoizeWeakly(({ view }: Traffic) =>
  view.trace.filter(({ cause }) => cause.type === 'act'),
)

export const endIndexOf = ({ id }: Operation, trace: readonly TraceEvent[]): number =>
  trace.findIndex(({ effects }) => effects.some(one => one.type === 'completed' && one.op === id))

import type { TraceEvent } from '../../kernel/trace.ts'
import type { DetectorContext } from '../detector-context.ts'

type Fold<State> = (state: State, event: TraceEvent, context: DetectorContext) => State

/**
 * Memoizes the last call of a fold. If several detectors share the fold and its initial state, they then share every
 * later state, and the fold runs only once per event. `context` is not part of the cache key, so every call with the
 * same event must pass an equivalent one.
 */
export const memoizeFold = <State>(fold: Fold<State>): Fold<State> => {
  let last: { readonly state: State; readonly event: TraceEvent; readonly next: State } | undefined
  return (state, event, context) => {
    if (last?.event === event && last.state === state) return last.next
    const next = fold(state, event, context)
    last = { state, event, next }
    return next
  }
}

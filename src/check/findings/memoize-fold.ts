import type { TraceEvent } from '../../kernel/trace.ts'
import type { DetectorContext } from '../detector-context.ts'

type Fold<State> = (state: State, event: TraceEvent, context: DetectorContext) => State

/**
 * Lets several detectors share a fold, so that it runs only once per event. The last result is reused if `state` and
 * `event` are the very same objects as in the last call. That holds if the detectors start from the same state object,
 * and all see one event before any sees the next.
 *
 * `context` is not compared, so all calls for one event must describe the same moment of the same run.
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

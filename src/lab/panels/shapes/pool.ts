import type { Label } from '../label.ts'

/** One worker of a `PoolShape`. `status` says what it is doing, such as `free` or `waits for db`. */
export interface PoolWorker {
  /** The sender of the request being handled, as an index into `PoolShape.callers`. Undefined if the worker is free. */
  readonly callerIndex?: number | undefined
  /** How long the worker has waited for the service that it called: 0 at first, and 1 when the call times out. */
  readonly elapsedTimeoutFraction: number
  readonly status: Label
}

/** A worker pool: how close each worker is to its timeout, and the queue of requests that wait for a worker. */
export interface PoolShape {
  readonly kind: 'pool'
  readonly callers: readonly Label[]
  readonly workers: readonly PoolWorker[]
  /** Each worker's bar grows towards a vertical line that marks the call timeout. This is that line's label. */
  readonly timeoutLabel: string
  /**
   * The limit on how many workers may wait for one service. It is drawn as a horizontal line below that many workers.
   */
  readonly bulkhead?: { readonly limit: number; readonly label: Label } | undefined
  /** The sender of each queued request, front first, as an index into `callers`. */
  readonly queuedCallerIndexes: readonly number[]
}

/**
 * A computation that now and then yields a function that builds the result so far. To stop early, the caller passes
 * that function a reason, such as "time is up", and uses what it returns.
 */
export type InterruptibleComputation<Result> = Generator<PartialResultBuilder<Result>, Result, void>
type PartialResultBuilder<Result> = (stopReason: string) => Result

/** Use with `yield*`. If the computation is stopped while `inner` runs, `buildPartialResult` supplies the result. */
export function* runInnerComputation<Result, OuterResult>(
  inner: Generator<unknown, Result, void>,
  buildPartialResult: PartialResultBuilder<OuterResult>,
): Generator<PartialResultBuilder<OuterResult>, Result, void> {
  for (;;) {
    const { done, value } = inner.next()
    if (done) return value
    yield buildPartialResult
  }
}

/**
 * A long computation, such as a search, that its caller can stop early. Now and then it yields a function that builds
 * the result so far. To continue, the caller resumes the generator. To stop, the caller passes that function a reason,
 * such as "time is up", and uses what it returns.
 */
export type InterruptibleComputation<Result> = Generator<PartialResultBuilder<Result>, Result, void>
type PartialResultBuilder<Result> = (stopReason: string) => Result

/** Runs a generator to its end, ignoring what it yields, and returns its result. */
export const runToCompletion = <Result>(computation: Generator<unknown, Result, void>): Result => {
  for (;;) {
    const { done, value } = computation.next()
    if (done) return value
  }
}

/**
 * Runs the generator `inner` as part of an `InterruptibleComputation`; use with `yield*`. If the computation is stopped
 * while `inner` is running, `buildPartialResult` supplies the result.
 */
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

/**
 * A long computation that yields now and then, so that the caller can check its deadline. To stop early, the caller
 * does not resume the generator. It passes its reason, such as "time is up", to the function that was last yielded,
 * which returns the result so far.
 */
export type InterruptibleWork<Result> = Generator<PartialResult<Result>, Result, void>
type PartialResult<Result> = (why: string) => Result

/** Runs a generator to its end, ignoring what it yields, and returns its result. */
export const runToCompletion = <Result>(work: Generator<unknown, Result, void>): Result => {
  for (;;) {
    const { done, value } = work.next()
    if (done) return value
  }
}

/**
 * Runs `work` as one part of a larger interruptible computation, and returns its result. Whatever `work` yields is
 * replaced with `partialResult`, which gives the larger computation's result if it is stopped there.
 */
export function* runSubtask<Result, OuterResult>(
  work: Generator<unknown, Result, void>,
  partialResult: PartialResult<OuterResult>,
): Generator<PartialResult<OuterResult>, Result, void> {
  for (;;) {
    const { done, value } = work.next()
    if (done) return value
    yield partialResult
  }
}

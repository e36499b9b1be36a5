/**
 * A long computation that can be stopped early. Now and then it yields a function that builds the result so far. The
 * caller then has two choices:
 * - To continue, it resumes the generator.
 * - To stop, it calls the yielded function with a reason, as in `partialResult('time is up')`, and uses what that
 *   returns.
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
 * Runs `work` as one part of a larger interruptible computation, and returns the result of `work`. Whenever `work`
 * yields, this yields `partialResult` instead, which builds the larger computation's result so far.
 */
export function* runNestedWork<Result, OuterResult>(
  work: Generator<unknown, Result, void>,
  partialResult: PartialResult<OuterResult>,
): Generator<PartialResult<OuterResult>, Result, void> {
  for (;;) {
    const { done, value } = work.next()
    if (done) return value
    yield partialResult
  }
}

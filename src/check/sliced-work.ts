/**
 * A long computation that yields now and then, so that the caller can check its deadline. It yields a function. A
 * caller that wants to stop calls the function with its reason, such as "time is up", and gets the result so far.
 */
export type SlicedWork<Result> = Generator<PartialResult<Result>, Result, void>
type PartialResult<Result> = (why: string) => Result

/** Runs sliced work without pausing, and returns its result. */
export const runToCompletion = <Result>(work: Generator<unknown, Result, void>): Result => {
  for (;;) {
    const { done, value } = work.next()
    if (done) return value
  }
}

/**
 * Runs `work` as one part of a larger sliced computation, and returns its result. Whatever `work` yields is replaced
 * with `partialResult`, which gives the larger computation's result if it is stopped there.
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

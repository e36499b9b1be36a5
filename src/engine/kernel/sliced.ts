/** Work that yields every few milliseconds, so that keys can be read in between. */
export type Sliced<Result> = Generator<void, Result, void>

/** The number of simulated events that take a few milliseconds in a busy lab. */
export const EVENTS_PER_SLICE = 32

export const runToCompletion = <Result>(computation: Generator<unknown, Result, void>): Result => {
  for (;;) {
    const { done, value } = computation.next()
    if (done) return value
  }
}

/** Sliced work that several callers share. Its result does not depend on who advances it, or when. */
export class SharedWork<Result> {
  readonly #work: Sliced<Result>
  #finished: { readonly value: Result } | undefined

  constructor(work: Sliced<Result>) {
    this.#work = work
  }

  /** Undefined until the work is finished. */
  get result(): Result | undefined {
    return this.#finished?.value
  }

  /** Does one slice. False if nothing was left to do. */
  advance(): boolean {
    if (this.#finished) return false
    const next = this.#work.next()
    if (next.done) this.#finished = next
    return true
  }

  *wait(): Sliced<Result> {
    while (this.advance()) yield
    return this.#finished!.value
  }
}

export function* mapInSlices<Item, Result>(
  items: readonly Item[],
  compute: (item: Item, index: number) => Sliced<Result>,
): Sliced<readonly Result[]> {
  const results: Result[] = []
  for (const [index, item] of items.entries()) results.push(yield* compute(item, index))
  return results
}

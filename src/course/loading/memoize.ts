/**
 * A function that returns the cached result of `compute`, which must be plain JSON, or else calls it. The cache key is
 * `description` plus `inputs`. `description` also serves as a progress message.
 */
export type Memoize = <T>(description: string, inputs: readonly string[], compute: () => T) => T

export const noMemoize: Memoize = (_description, _inputs, compute) => compute()

/** A `Memoize` that keeps its results in memory for as long as it exists. Each call makes a separate cache. */
export const memoizeInMemory = (): Memoize => {
  const results = new Map<string, unknown>()
  return <T>(description: string, inputs: readonly string[], compute: () => T): T => {
    const key = JSON.stringify([description, ...inputs])
    if (!results.has(key)) results.set(key, compute())
    return results.get(key) as T
  }
}

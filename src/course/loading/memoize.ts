/**
 * A function that returns the cached result of `compute`, and calls `compute` only on a cache miss. The result must be
 * plain JSON. The cache key is `description` plus `inputs`, and `description` also serves as a progress message.
 */
export type Memoize = <T>(description: string, inputs: readonly string[], compute: () => T) => T

export const noMemoize: Memoize = (_description, _inputs, compute) => compute()

/** Results are never evicted. */
export const createInMemoryMemoize = (): Memoize => {
  const results = new Map<string, unknown>()
  return <T>(description: string, inputs: readonly string[], compute: () => T): T => {
    const key = JSON.stringify([description, ...inputs])
    if (!results.has(key)) results.set(key, compute())
    return results.get(key) as T
  }
}

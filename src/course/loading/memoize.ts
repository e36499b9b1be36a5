/**
 * Returns the cached result for the key `description` plus `inputs`, and calls `compute` on a miss. The result must be
 * plain JSON. `description` also serves as a progress message.
 */
export type Memoizer = <T>(description: string, inputs: readonly string[], compute: () => T) => T

export const noMemoize: Memoizer = (_description, _inputs, compute) => compute()

/** A get-or-compute cache in a Map. Results are never evicted. */
export const createInMemoryMemoizer = (): Memoizer => {
  const results = new Map<string, unknown>()
  return <T>(description: string, inputs: readonly string[], compute: () => T): T => {
    const key = JSON.stringify([description, ...inputs])
    if (!results.has(key)) results.set(key, compute())
    return results.get(key) as T
  }
}

/**
 * Returns the cached result for `key`, and calls `compute` on a miss. The result must be plain JSON.
 *
 * @param key The kind of result, such as `lesson`, followed by everything that the result depends on.
 * @param progressMessage A status line that may be shown to the user while `compute` runs, such as "Reading the atlas".
 */
export type Memoizer = <T>(key: readonly string[], progressMessage: string, compute: () => T) => T

export const passThroughMemoizer: Memoizer = (_key, _progressMessage, compute) => compute()

/** Results are never evicted. */
export const createInMemoryMemoizer = (): Memoizer => {
  const results = new Map<string, unknown>()
  return <T>(key: readonly string[], _progressMessage: string, compute: () => T): T => {
    const keyText = JSON.stringify(key)
    return results.getOrInsertComputed(keyText, () => compute()) as T
  }
}

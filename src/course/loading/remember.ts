/** Gives what came of doing this with these texts before, or does it. What comes of it is plain JSON. */
export type Remember = <T>(doing: string, texts: readonly string[], make: () => T) => T

export const forget: Remember = (_doing, _texts, make) => make()

/** Remembers as long as the program runs. */
export const rememberInMemory = (): Remember => {
  const results = new Map<string, unknown>()
  return <T>(doing: string, texts: readonly string[], make: () => T): T => {
    const key = JSON.stringify([doing, ...texts])
    if (!results.has(key)) results.set(key, make())
    return results.get(key) as T
  }
}

export const areShallowEqual = <T>(a: readonly T[], b: readonly T[]): boolean =>
  a.length === b.length && a.every((item, index) => item === b[index])

/** A single cached result is enough, because most of the screen does not change between frames. */
export const memoizeLast = <Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
  isSame: (last: Args, args: Args) => boolean = areShallowEqual,
): ((...args: Args) => Result) => {
  let last: { readonly args: Args; readonly result: Result } | undefined
  return (...args) => {
    if (last === undefined || !isSame(last.args, args)) last = { args, result: compute(...args) }
    return last.result
  }
}

/** Keeps a result for as long as its argument lives. */
export const memoizeWeakly = <Key extends object, Result>(compute: (key: Key) => Result): ((key: Key) => Result) => {
  const results = new WeakMap<Key, Result>()
  return key => results.getOrInsertComputed(key, compute)
}

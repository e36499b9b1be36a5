/** The number of items that pass `test`, found by binary search. They must come before all that fail it. */
export const partitionPoint = <Item>(items: readonly Item[], test: (item: Item) => boolean): number => {
  let low = 0
  for (let high = items.length; low < high;) {
    const middle = (low + high) >> 1
    if (test(items[middle]!)) low = middle + 1
    else high = middle
  }
  return low
}

/** The last of the `changes` up to and including a time. They must be in the order of time. */
export const lastChangeAt = <Change extends { readonly atUs: number }>(
  changes: readonly Change[],
  us: number,
): Change | undefined => changes[partitionPoint(changes, ({ atUs }) => atUs <= us) - 1]

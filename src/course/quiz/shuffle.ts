import { fnv1a32 } from '../../kernel/fnv32.ts'

/** A deterministic permutation of 0 to `count` - 1, seeded by `salt`. */
export const shuffledOrder = (count: number, salt: string): number[] =>
  Array.from({ length: count }, (_, index) => index)
    .map(index => ({ index, hash: fnv1a32(`${salt}/${index}/${count}`) }))
    .sort((a, b) => a.hash - b.hash || a.index - b.index)
    .map(entry => entry.index)

/** The items in the `shuffledOrder` for `salt`. */
export const shuffle = <Item>(items: readonly Item[], salt: string): Item[] =>
  shuffledOrder(items.length, salt).map(index => items[index] as Item)

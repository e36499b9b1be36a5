// What follows from a table of keys in one state.

import { formatKeys, type KeyDescription } from '../key-names.ts'
import { type BoundKey, bindKeys, type KeyTable, OTHER, type Refusal } from './key-table.ts'
import { fitCommonKeyHints, type KeyHint } from './keys.tsx'

type Keys<Result = unknown> = readonly BoundKey<Result>[]

const takes = (bound: BoundKey<unknown>, key: string): boolean => bound.row.keys.includes(key) && bound.applies(key)

export const namesKey = (keys: Keys, key: string): boolean => keys.some(bound => takes(bound, key))

/** The row that gets the key. */
export const rowOfKey = <Result>(keys: Keys<Result>, key: string): BoundKey<Result> | undefined =>
  keys.find(bound => bound.press && takes(bound, key)) ?? keys.find(bound => takes(bound, OTHER))

/** For code that plays a screen without a learner. The table must have a row for `OTHER`. */
export const pressKey = <S, R, C>(
  table: KeyTable<S, R, C>,
  state: NoInfer<S>,
  context: NoInfer<C>,
  key: string,
): R | Refusal<S> => rowOfKey(bindKeys(table, state, context), key)!.press!(key)

/** A key waits if any of its rows says so. */
export const keyWaits = (keys: Keys, key: string): boolean =>
  keys.some(bound => takes(bound, key) && bound.waits(key)) || (rowOfKey(keys, key)?.waits(key) ?? false)

export const keyConfirms = (keys: Keys, key: string): boolean =>
  keys.some(bound => bound.row.keys.includes(key) && bound.confirms(key))

const hasWords = ({ row, footer }: BoundKey<unknown>): boolean => row.label !== undefined || footer !== undefined

/** Those of a row's keys that work now, and that no earlier row describes in its own words. */
const shownKeysOf = (keys: Keys, bound: BoundKey<unknown>): readonly string[] =>
  (bound.row.named ?? bound.row.keys).filter(key => {
    if (!bound.applies(key)) return false
    if (bound.press === undefined) return true
    const handlers = keys.filter(other => other.press && takes(other, key))
    return handlers.find(hasWords) === bound && !handlers[0]!.isRefused(key)
  })

const hintOf = (keys: Keys, bound: BoundKey<unknown>): KeyHint | undefined => {
  const shown = bound.footer ? shownKeysOf(keys, bound) : []
  const hint = shown.length > 0 && bound.footer?.()
  return hint ? { key: formatKeys(shown), ...(typeof hint === 'string' ? { label: hint } : hint) } : undefined
}

/** In the order of the table. The frame chooses among them by their priorities. */
export const footerOf = (keys: Keys): readonly KeyHint[] => keys.flatMap(bound => hintOf(keys, bound) ?? [])

/** The keys that matter now: the moves, and then those of a footer of any width, in its order. */
export const mainKeysOf = (keys: Keys): readonly string[] => {
  const hinted = new Map(keys.map(bound => [hintOf(keys, bound), bound]))
  const hints = [...hinted.keys()].filter(hint => hint !== undefined)
  const footer = fitCommonKeyHints(hints, Number.POSITIVE_INFINITY)
  return [
    ...keys.flatMap(bound => bound.row.keys.filter(bound.isMain)),
    ...footer.flatMap(hint => hinted.get(hint)?.row.keys ?? []),
  ]
}

/** One line for each label. */
export const linesOfKeys = (rows: readonly KeyDescription[]): readonly KeyHint[] =>
  [...Map.groupBy(rows, ({ label }) => label)].flatMap(([label, same]) => {
    const keys = [...new Set(same.flatMap(({ keys, named = keys }) => named))]
    return label === undefined || keys.length === 0 ? [] : { key: formatKeys(keys), label }
  })

/** The rows of the help, each with the keys that work now. */
export const helpRowsOf = (keys: Keys): readonly KeyDescription[] =>
  keys.flatMap(bound =>
    bound.row.label === undefined ? [] : { ...bound.row, named: shownKeysOf(keys, bound).filter(bound.inHelp) },
  )

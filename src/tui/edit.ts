import { Immer } from 'immer'

/** Freezing would walk the whole run in every frame. */
const { produce } = new Immer({ autoFreeze: false })

/** A run, a list or a map can be replaced as a whole, but not edited. */
type Draft<T> = T extends { readonly session: unknown } | Iterable<unknown>
  ? T
  : { -readonly [K in keyof T]: Draft<T[K]> }

/** Makes a nested update with Immer. Read the run from `base`, so that it stays outside the draft. */
export const edit = <T>(base: T, recipe: (draft: Draft<T>) => void): T => produce(base, recipe)

import { Immer } from 'immer'

/** Auto-freezing is off, because it would traverse the whole run in every frame. */
const { produce } = new Immer({ autoFreeze: false })

type Run = { readonly session: unknown }

/** A draft has no runs, because Immer would wrap or search every object in them. */
type Draft<T> = T extends readonly (infer Item)[]
  ? readonly Draft<Item>[]
  : T extends Iterable<unknown>
    ? T
    : { -readonly [K in keyof T as NonNullable<T[K]> extends Run ? never : K]: Draft<T[K]> }

/**
 * To replace a run, put it into `base`: `editState({ ...state, run }, recipe)`. Immer searches all that a recipe
 * assigns, unless it is frozen, so pass a state that holds a run through `Object.freeze`, which goes one level deep.
 */
export const editState = <T>(base: T, recipe: (draft: Draft<T>) => void): T => produce(base, recipe)

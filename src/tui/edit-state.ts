import { Immer } from 'immer'

/** Auto-freezing is off, because it would traverse the whole run in every frame. */
const { produce } = new Immer({ autoFreeze: false })

/**
 * A deeply writable version of `T`, for use inside `editState`. Two kinds of value stay read-only, and can only be
 * replaced as a whole:
 * - iterables, such as arrays, Maps and Sets
 * - simulated runs (objects with a `session`), which are too large to edit through Immer's proxies
 */
type Draft<T> = T extends { readonly session: unknown } | Iterable<unknown>
  ? T
  : { -readonly [K in keyof T]: Draft<T[K]> }

/**
 * Returns a copy of `base` with the changes that `edit` makes to an Immer draft.
 *
 * Inside `edit`, read a simulated run from `base` rather than from the draft. Reading through the draft creates a proxy
 * for every object visited, which is slow.
 */
export const editState = <T>(base: T, edit: (draft: Draft<T>) => void): T => produce(base, edit)

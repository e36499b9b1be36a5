import { Immer } from 'immer'

/** Auto-freezing is off, because it would traverse the whole run in every frame. */
const { produce } = new Immer({ autoFreeze: false })

/**
 * A writable version of `T`, for use inside `editState`. Arrays and Maps keep their read-only types, so they can be
 * replaced but not modified. So does a simulated run (any object with a `session`), which is too large to edit through
 * Immer's proxies.
 */
type Draft<T> = T extends { readonly session: unknown } | Iterable<unknown>
  ? T
  : { -readonly [K in keyof T]: Draft<T[K]> }

/**
 * Returns a copy of `base` with the changes that `edit` makes to a draft. This is Immer's `produce`, with a narrower
 * draft type and without freezing the result.
 *
 * A lesson's or a sandbox's state holds a whole simulation in `run`. Inside `edit`, read that from `base`, because the
 * draft makes a proxy for every object that is read through it, which is slow.
 */
export const editState = <T>(base: T, edit: (draft: Draft<T>) => void): T => produce(base, edit)

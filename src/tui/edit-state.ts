import { Immer } from 'immer'

/** Auto-freezing is off, because it would traverse the whole run in every frame. */
const { produce } = new Immer({ autoFreeze: false })

/**
 * A writable version of `T`, for use inside `editState`. Arrays, Maps and a lab's run (recognised by its `session`)
 * keep their read-only types, so they can be replaced but not modified.
 */
type Draft<T> = T extends { readonly session: unknown } | Iterable<unknown>
  ? T
  : { -readonly [K in keyof T]: Draft<T[K]> }

/**
 * Returns a copy of `base` with the changes that `edit` makes to an Immer draft.
 *
 * Inside `edit`, read a lab's run from `base`. Through the draft, Immer would make a proxy for every part of the run
 * that is read, which is slow.
 */
export const editState = <T>(base: T, edit: (draft: Draft<T>) => void): T => produce(base, edit)

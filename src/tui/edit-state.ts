import { Immer } from 'immer'

/** Auto-freezing is off, because it would traverse the whole run in every frame. */
const { produce } = new Immer({ autoFreeze: false })

/**
 * Iterables and simulated runs stay read-only, and can only be replaced as a whole. Runs are too large to edit through
 * Immer's proxies.
 */
type Draft<T> = T extends { readonly session: unknown } | Iterable<unknown>
  ? T
  : { -readonly [K in keyof T]: Draft<T[K]> }

/**
 * Inside `edit`, read a simulated run from `base`. Reading through the draft creates a proxy for every object visited,
 * which is slow.
 */
export const editState = <T>(base: T, edit: (draft: Draft<T>) => void): T => produce(base, edit)

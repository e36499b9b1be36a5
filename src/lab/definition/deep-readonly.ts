import type { Json } from '../../kernel/json.ts'

/** Whether every `Json` value is assignable to `T`. True for `Json | undefined`, and false for `string[]`. */
type AcceptsAllJson<T> = [Json] extends [T] ? true : false

/**
 * Makes a type read-only at every depth.
 *
 * The recursion stops at `Json`, which is already read-only. Otherwise TypeScript would keep expanding that recursive
 * type, and fail with "Type instantiation is excessively deep".
 */
export type DeepReadonly<T> =
  AcceptsAllJson<T> extends true ? T : T extends object ? { readonly [name in keyof T]: DeepReadonly<T[name]> } : T

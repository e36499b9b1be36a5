import type { Json } from '../../kernel/json.ts'

/**
 * Makes a type read-only at every depth. The first branch leaves alone a type that accepts any `Json`, because `Json`
 * is read-only already. Narrower types, such as `string[]`, must not take that branch.
 */
export type DeepReadonly<T> = [Json] extends [T]
  ? T
  : T extends object
    ? { readonly [name in keyof T]: DeepReadonly<T[name]> }
    : T

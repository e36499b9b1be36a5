import type { Json, JsonObject } from './json.ts'

/** For a value whose shape is not known. One that is neither an object nor a list has no fields. */
export function fieldsOf(value: Json | undefined): JsonObject
export function fieldsOf(value: unknown): { readonly [key: PropertyKey]: unknown }
export function fieldsOf(value: unknown): object {
  return typeof value === 'object' && value !== null ? value : {}
}

/** Undefined if the path leads nowhere. */
export const valueAt = (root: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce((value, key) => fieldsOf(value)[key], root)

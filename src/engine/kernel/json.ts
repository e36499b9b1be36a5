/** Protocol state, messages, inputs and outputs are all JSON, so that a run can be copied, hashed and compared. */
export type Json = null | boolean | number | string | readonly Json[] | JsonObject
export type JsonObject = { readonly [key: string]: Json | undefined }

/** Sorts keys and omits `undefined` fields, so that equal values give equal text. */
export const canonicalJson = (value: Json | undefined): string => {
  if (value === undefined) return 'null'
  if (value === null || typeof value === 'boolean' || Number.isFinite(value)) return `${value}`
  if (typeof value !== 'object') return JSON.stringify(value)
  if (Array.isArray(value))
    return value.some(item => typeof item === 'object')
      ? `[${value.map(canonicalJson).join(',')}]`
      : JSON.stringify(value)
  const record = value as JsonObject
  let fields = ''
  for (const key of Object.keys(record).sort()) {
    const field = record[key]
    if (field !== undefined) fields += `${fields === '' ? '' : ','}${JSON.stringify(key)}:${canonicalJson(field)}`
  }
  return `{${fields}}`
}

/** The order of keys does not matter, and an `undefined` argument counts as null. */
export const isSameJson = (a: Json = null, b: Json = null): boolean => {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  // Most values that differ do so in a string or a number, which is much cheaper to compare than their whole text.
  for (const key in a) {
    const field = (a as JsonObject)[key]
    if ((typeof field === 'string' || Number.isFinite(field)) && field !== (b as JsonObject)[key]) return false
  }
  return canonicalJson(a) === canonicalJson(b)
}

/** `copyJson` shares frozen values, so it pays to freeze long-lived data that never changes, such as log entries. */
export const freezeJson = <T>(value: T): T => {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  for (const field of Array.isArray(value) ? value : Object.values(value)) freezeJson(field)
  return Object.freeze(value)
}

/** A deep copy that shares only frozen values with the original. */
export const copyJson = <T>(value: T): T => {
  if (value === null || typeof value !== 'object' || Object.isFrozen(value)) return value
  if (Array.isArray(value)) {
    // Most long lists hold only numbers or ids.
    const items = value.slice()
    for (let at = 0; at < items.length; at++) if (typeof items[at] === 'object') items[at] = copyJson(items[at])
    return items as T
  }
  // Spreading the object and then copying its few nested objects takes a third of the time of copying field by field.
  const copy = { ...value }
  for (const key in copy) {
    const field = copy[key]
    if (typeof field === 'object' && field !== null) copy[key] = copyJson(field)
  }
  return copy
}

/** The key-value store and the checker share this function, so that they agree on the result of an `append`. */
export const toAppendableString = (value: Json): string =>
  typeof value === 'string' ? value : value === null ? '' : canonicalJson(value)

/**
 * The value of a key after an `add`. A numeric input is added to a counter, and a null input adds 1. Any other input is
 * added to a set, which is kept as a list in order of arrival. If the old value is a set already, every input is added
 * to that set. A set is returned frozen, because a long one is copied at every later write.
 */
export const valueAfterAdd = (old: Json, input: Json): Json => {
  const amount = input ?? 1
  if (typeof amount === 'number' && !Array.isArray(old)) return (typeof old === 'number' ? old : 0) + amount
  const set: readonly Json[] = Array.isArray(old) ? old : []
  return freezeJson(copyJson(set.some(element => isSameJson(element, input)) ? set : [...set, input]))
}

/** Like `String`, but writes an object as JSON. `String` loses its fields, and throws if one is called `toString`. */
export const textOf = (value: Json): string => {
  if (Array.isArray(value)) return value.map(element => textOf(element ?? '')).join(',')
  return typeof value === 'object' ? canonicalJson(value) : String(value)
}

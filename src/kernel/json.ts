/** A JSON value. All protocol state, messages, inputs and outputs are JSON, so that worlds can be copied, hashed and compared. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined }

/** The one text of a JSON value: keys sorted, no white space, `undefined` members left out. Equal values have equal text. */
export const canonicalJson = (value: Json | undefined): string => {
  if (value === undefined) return 'null'
  if (value === null || typeof value === 'boolean' || Number.isFinite(value)) return `${value}`
  if (typeof value !== 'object') return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`
  const record = value as { readonly [key: string]: Json | undefined }
  let members = ''
  for (const key of Object.keys(record).sort()) {
    const member = record[key]
    if (member !== undefined) members += `${members === '' ? '' : ','}${JSON.stringify(key)}:${canonicalJson(member)}`
  }
  return `{${members}}`
}

/** Whether two values have the same canonical text. */
export const isSameJson = (a: Json = null, b: Json = null): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && canonicalJson(a) === canonicalJson(b))

/**
 * Freezes a value with all that is in it. Copies of a node's state share what is frozen, so it pays for what a protocol keeps for long and never
 * changes, like the entries of a log.
 */
export const freezeJson = <T>(value: T): T => {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  for (const member of Object.values(value)) freezeJson(member)
  return Object.freeze(value)
}

/** A copy of which either side may be changed: the two share only what is frozen. */
export const copyJson = <T>(value: T): T => {
  if (value === null || typeof value !== 'object' || Object.isFrozen(value)) return value
  if (Array.isArray(value)) return value.map(copyJson) as T
  // Copying all members at once and then the few that are objects takes a third of the time of copying one by one.
  const copy = { ...value }
  for (const key in copy) {
    const member = copy[key]
    if (typeof member === 'object' && member !== null) copy[key] = copyJson(member)
  }
  return copy
}

import { types } from 'node:util'

const DEEPEST = 200

/** What keeps a value from surviving as JSON, with the remedy; null if nothing does. `JSON.stringify` would silently mangle most of these. */
export const jsonFlaw = (value: unknown, depth = 0): string | null => {
  if (typeof value === 'number')
    return Number.isFinite(value) ? null : `${value}, which is not JSON; use a finite number`
  if (value === null || value === undefined || typeof value === 'string' || typeof value === 'boolean') return null
  if (typeof value !== 'object') return `a ${typeof value}, which is not JSON; use plain data`
  if (depth > DEEPEST) return 'a circular reference, which is not JSON; use plain data'
  if (Symbol.toStringTag in value || Symbol.iterator in value !== Array.isArray(value)) {
    if (types.isPromise(value)) return 'a promise; is an "await" missing?'
    const kind = Reflect.get(value, Symbol.toStringTag) ?? 'collection'
    if (!('toJSON' in value)) return `a ${kind}, which is not JSON; turn it into an array with [...value]`
  }
  if ('toJSON' in value) return null
  if ('stack' in value && types.isNativeError(value))
    return 'an error, which is not JSON; to refuse, throw machine.refuse(code)'
  for (const member of Array.isArray(value) ? value : Object.values(value)) {
    const flaw = jsonFlaw(member, depth + 1)
    if (flaw !== null) return flaw
  }
  return null
}

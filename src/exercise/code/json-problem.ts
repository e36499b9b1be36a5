import { types } from 'node:util'

/** A circular reference nests without end, so anything nested deeper than this is taken for one. */
const MAX_DEPTH = 200

/** Whether the value is an array or a plain object, from any realm. */
const isPlain = (value: object): boolean =>
  Array.isArray(value) || Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null

const nonPlainObjectProblem = (value: object): string | null => {
  if (types.isPromise(value)) return 'a promise; is an "await" missing?'
  if ('toJSON' in value) return null
  if (Symbol.toStringTag in value || Symbol.iterator in value)
    return `a ${Reflect.get(value, Symbol.toStringTag) ?? 'collection'}, which is not JSON; turn it into an array with [...value]`
  return Error.isError(value) ? 'an error, which is not JSON; to refuse, throw machine.refuse(code)' : null
}

/** `JSON.stringify` would silently mangle most values that are not JSON. `undefined` is accepted as an absent value. */
export const findJsonProblem = (value: unknown, depth = 0): string | null => {
  if (typeof value === 'number')
    return Number.isFinite(value) ? null : `${value}, which is not JSON; use a finite number`
  if (value === null || value === undefined || typeof value === 'string' || typeof value === 'boolean') return null
  if (typeof value !== 'object') return `a ${typeof value}, which is not JSON; use plain data`
  if (depth > MAX_DEPTH) return 'a circular reference, which is not JSON; use plain data'
  const problem = isPlain(value) ? null : nonPlainObjectProblem(value)
  if (problem !== null || 'toJSON' in value) return problem
  for (const child of Array.isArray(value) ? value : Object.values(value)) {
    const problem = findJsonProblem(child, depth + 1)
    if (problem !== null) return problem
  }
  return null
}

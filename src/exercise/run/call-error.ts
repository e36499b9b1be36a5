import { types } from 'node:util'
import type { CallError } from '../../../lessons/exercises/netsplit.d.ts'
import { errorText, type Realm } from '../code/realm.ts'
import { excerpt, type Slip } from '../code/slip.ts'

/** Where and when a timeout or a refusal arose. Its stack cannot tell, because the simulator made it. */
interface Source extends Slip {
  readonly atMs: number
}

const sources = new WeakMap<object, Source>()

export const callError = (realm: Realm, code: string, details: unknown, source: Source): CallError => {
  const { Error: RealmError } = realm.natives
  const { stackTraceLimit } = RealmError
  RealmError.stackTraceLimit = 0
  const error = Object.assign(new RealmError(source.text), { code, details })
  RealmError.stackTraceLimit = stackTraceLimit
  sources.set(error, source)
  return error
}

/** Undefined for anything but a timeout or a refusal. `Promise.any` wraps those, and then the first one counts. */
export const sourceOf = (error: unknown): Source | undefined => {
  if (!types.isNativeError(error)) return undefined
  const causes: unknown[] = 'errors' in error && Array.isArray(error.errors) ? error.errors : []
  return sources.get(error) ?? (causes.every(sourceOf) ? sourceOf(causes[0]) : undefined)
}

/** The slip of an error that nothing has caught. */
export const uncaught = (error: unknown, realm: Realm, file: string): Slip => {
  const source = sourceOf(error)
  if (source === undefined) return { ...realm.placeOf(error, file), text: errorText(error) }
  const text = `${excerpt(source.text)}, and nothing handles the rejection; is an "await" or a "catch" missing?`
  return { file: source.file, line: source.line, text }
}

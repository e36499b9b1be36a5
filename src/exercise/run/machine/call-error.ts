import { types } from 'node:util'
import type { CallError } from '../../../../lessons/exercises/netsplit.d.ts'
import { type CodeError, toShortLine } from '../../code/code-error.ts'
import { describeThrown, type Realm } from '../../code/realm.ts'

/**
 * Where and when a call's timeout or refusal arose. A stack trace could not show that, because the error is created by
 * netsplit and not by the machine's code.
 */
interface CallErrorSite extends CodeError {
  readonly atMs: number
}

const sites = new WeakMap<object, CallErrorSite>()

/**
 * Creates the error for a call's timeout or refusal. `code` is 'timeout' or the code of the refusal, and `details` is
 * what was given to `machine.refuse`. The error has no stack trace; `callErrorSiteOf` returns its `site` instead.
 */
export const createCallError = (realm: Realm, code: string, details: unknown, site: CallErrorSite): CallError => {
  const { Error: RealmError } = realm.natives
  const { stackTraceLimit } = RealmError
  RealmError.stackTraceLimit = 0
  const error = Object.assign(new RealmError(site.text), { code, details })
  RealmError.stackTraceLimit = stackTraceLimit
  sites.set(error, site)
  return error
}

const causesOf = (error: unknown): unknown[] =>
  types.isNativeError(error) && 'errors' in error && Array.isArray(error.errors) ? error.errors : []

/**
 * The file, line and time at which a call timed out or was refused. Undefined for any other error. If `Promise.any` has
 * wrapped only such errors, the first one counts.
 */
export const callErrorSiteOf = (error: unknown): CallErrorSite | undefined => {
  if (!types.isNativeError(error)) return undefined
  const causes = causesOf(error)
  return sites.get(error) ?? (causes.every(callErrorSiteOf) ? callErrorSiteOf(causes[0]) : undefined)
}

/**
 * Describes and locates an error that the code has thrown. The AggregateError of `Promise.any` has no line and no
 * useful message, so its first cause that is not a timeout or refusal is reported instead.
 */
const thrownErrorOf = (error: unknown, realm: Realm, file: string): CodeError => {
  const location = realm.locationOf(error, file)
  const causes = causesOf(error).filter(cause => callErrorSiteOf(cause) === undefined)
  if (location.line !== null || causes.length === 0) return { ...location, text: describeThrown(error) }
  const text = `${describeThrown(causes[0])} Every promise in "Promise.any" has failed, and nothing catches that.`
  return { ...realm.locationOf(causes[0], file), text }
}

/**
 * Converts an uncaught exception or unhandled rejection into a `CodeError`. `file` is the file whose code was running.
 */
export const uncaughtErrorOf = (error: unknown, realm: Realm, file: string): CodeError => {
  const site = callErrorSiteOf(error)
  if (site === undefined) return thrownErrorOf(error, realm, file)
  const text = `${toShortLine(site.text)}, and nothing handles the rejection; is an "await" or a "catch" missing?`
  return { file: site.file, line: site.line, text }
}

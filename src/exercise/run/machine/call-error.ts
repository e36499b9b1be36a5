import { types } from 'node:util'
import type { CallError } from '../../../../lessons/exercises/netsplit.d.ts'
import { type CodeErrorInfo, sanitizeAndTruncate } from '../../code/code-error.ts'
import { describeThrown, type Realm } from '../../code/realm.ts'

/**
 * The error text, source line and time of a call's timeout or refusal. The error's stack trace would be useless,
 * because the error is created inside netsplit, away from the code that made the call.
 */
interface CallErrorReport extends CodeErrorInfo {
  readonly atMs: number
}

const reports = new WeakMap<object, CallErrorReport>()

/**
 * Creates the error for a call's timeout or refusal. `code` is 'timeout', or the code that was given to
 * `machine.refuse` along with `details`. The error has no stack trace. Its location is in `report`, which
 * `callErrorReportOf` retrieves.
 */
export const createCallError = (realm: Realm, code: string, details: unknown, report: CallErrorReport): CallError => {
  const { Error: RealmError } = realm.intrinsics
  const { stackTraceLimit } = RealmError
  RealmError.stackTraceLimit = 0
  const error = Object.assign(new RealmError(report.text), { code, details })
  RealmError.stackTraceLimit = stackTraceLimit
  reports.set(error, report)
  return error
}

const causesOf = (error: unknown): unknown[] =>
  types.isNativeError(error) && 'errors' in error && Array.isArray(error.errors) ? error.errors : []

/**
 * The text, source line and time of an error from `createCallError`. If `Promise.any` has wrapped several errors and
 * all are call errors, the result describes the first of them. Undefined for any other error.
 */
export const callErrorReportOf = (error: unknown): CallErrorReport | undefined => {
  if (!types.isNativeError(error)) return undefined
  const causes = causesOf(error)
  return reports.get(error) ?? (causes.every(callErrorReportOf) ? callErrorReportOf(causes[0]) : undefined)
}

/**
 * Describes and locates an exception in a machine's code. The AggregateError of `Promise.any` has no line and no useful
 * message. In its place, this reports the first wrapped error that may be a bug, as opposed to a call's timeout or
 * error reply.
 */
const thrownErrorOf = (error: unknown, realm: Realm, file: string): CodeErrorInfo => {
  const location = realm.locationOf(error, file)
  const causes = causesOf(error).filter(cause => callErrorReportOf(cause) === undefined)
  if (location.line !== null || causes.length === 0) return { ...location, text: describeThrown(error) }
  const text = `${describeThrown(causes[0])} Every promise in "Promise.any" has failed, and nothing catches that.`
  return { ...realm.locationOf(causes[0], file), text }
}

/** Describes an uncaught exception or unhandled rejection. `file` holds the code that was running. */
export const uncaughtErrorOf = (error: unknown, realm: Realm, file: string): CodeErrorInfo => {
  const report = callErrorReportOf(error)
  if (report === undefined) return thrownErrorOf(error, realm, file)
  const text = `${sanitizeAndTruncate(report.text)}, and nothing handles the rejection; is an "await" or a "catch" missing?`
  return { file: report.file, line: report.line, text }
}

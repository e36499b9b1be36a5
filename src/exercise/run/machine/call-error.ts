import { types } from 'node:util'
import type { CallError } from '../../../../lessons/exercises/netsplit.d.ts'
import { type CodeErrorInfo, sanitizeAndTruncate } from '../../code/code-error.ts'
import { describeThrown, type Realm } from '../../code/realm.ts'

/** The text, source line and time of a call error: what `machine.call` rejects with after a timeout or a refusal. */
interface CallErrorReport extends CodeErrorInfo {
  readonly atMs: number
}

const reports = new WeakMap<object, CallErrorReport>()

/**
 * Creates the error for a `machine.call` that has timed out or been refused. `code` is 'timeout', or the code that was
 * given to `machine.refuse` along with `details`.
 *
 * The error gets no stack trace, because the trace would point into netsplit, away from the code that made the call.
 * `report` has the useful location, and `callErrorReportOf` retrieves it.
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

/** The errors inside an AggregateError, which `Promise.any` throws. Empty for any other error. */
const wrappedErrorsOf = (error: unknown): unknown[] =>
  types.isNativeError(error) && 'errors' in error && Array.isArray(error.errors) ? error.errors : []

/**
 * If `error` came from a `machine.call` that timed out or was refused, returns the details that were saved when the
 * error was created: its text, source line and time. Returns undefined for any other error.
 *
 * If `Promise.any` has wrapped several errors that all came from failed calls, returns the details of the first.
 */
export const callErrorReportOf = (error: unknown): CallErrorReport | undefined => {
  if (!types.isNativeError(error)) return undefined
  const wrapped = wrappedErrorsOf(error)
  const wrapsOnlyCallErrors = wrapped.length > 0 && wrapped.every(callErrorReportOf)
  return reports.get(error) ?? (wrapsOnlyCallErrors ? callErrorReportOf(wrapped[0]) : undefined)
}

/**
 * Describes and locates an exception in a machine's code. The AggregateError of `Promise.any` has no line and no useful
 * message. In its place, this reports the first wrapped error that may be a bug, as opposed to a call's timeout or
 * error reply.
 */
const thrownErrorOf = (error: unknown, realm: Realm, file: string): CodeErrorInfo => {
  const location = realm.locationOf(error, file)
  const possibleBugs = wrappedErrorsOf(error).filter(wrapped => callErrorReportOf(wrapped) === undefined)
  if (location.line !== null || possibleBugs.length === 0) return { ...location, text: describeThrown(error) }
  const text = `${describeThrown(possibleBugs[0])} Every promise in "Promise.any" has failed, and nothing catches that.`
  return { ...realm.locationOf(possibleBugs[0], file), text }
}

/**
 * Builds the message and source location that the learner sees for an uncaught exception or unhandled rejection.
 * `fallbackFile` is the file name to cite if the error has no location of its own.
 */
export const uncaughtErrorOf = (error: unknown, realm: Realm, fallbackFile: string): CodeErrorInfo => {
  const failedCall = callErrorReportOf(error)
  if (failedCall === undefined) return thrownErrorOf(error, realm, fallbackFile)
  // The error is the rejection of a `machine.call` promise, and the learner's code did not catch it. Point to the line
  // of the call, and suggest the likely fix.
  const text = `${sanitizeAndTruncate(failedCall.text)}, and nothing handles the rejection; is an "await" or a "catch" missing?`
  return { file: failedCall.file, line: failedCall.line, text }
}

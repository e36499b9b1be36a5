import type { Call } from './call.ts'

/**
 * Which recent calls a server has accepted for processing, and which it has refused. Each attempt of a call is listed
 * separately, by an id such as `alice#3/1`.
 *
 * A refusal promises that the attempt never takes effect, so a duplicate made by the network must get the same decision
 * as the original. The record belongs on disk, to keep the promise after a crash. It is replaced, never mutated.
 */
export type AdmissionRecord = { readonly accepted: readonly string[]; readonly refused: readonly string[] }

export const emptyAdmissionRecord: AdmissionRecord = { accepted: [], refused: [] }

/** How many accepted and how many refused attempts a record keeps. A duplicate of an older one is not recognised. */
const MAX_ATTEMPT_IDS = 64

export const attemptIdOf = ({ op, attempt }: Call): string => `${op}/${attempt}`

const withId = (ids: readonly string[], id: string): readonly string[] =>
  ids.includes(id) ? ids : [...ids, id].slice(-MAX_ATTEMPT_IDS)

/** Whether the server has admitted this attempt for processing, finished or not. A retry is a different attempt. */
export const wasAttemptAccepted = ({ accepted }: AdmissionRecord, call: Call): boolean =>
  accepted.includes(attemptIdOf(call))

export const wasAttemptRefused = ({ refused }: AdmissionRecord, call: Call): boolean =>
  refused.includes(attemptIdOf(call))

export const withAcceptedAttempt = ({ accepted, refused }: AdmissionRecord, call: Call): AdmissionRecord => ({
  accepted: withId(accepted, attemptIdOf(call)),
  refused,
})

/** Adds a refusal. An attempt that was admitted and later failed without effect is listed as accepted and refused. */
export const withRefusedAttempt = ({ accepted, refused }: AdmissionRecord, call: Call): AdmissionRecord => ({
  accepted,
  refused: withId(refused, attemptIdOf(call)),
})

import type { Call } from './call.ts'

/**
 * The attempts that a server has accepted or refused, up to `MAX_ATTEMPT_IDS` of each, kept to recognise duplicates. An
 * id such as `alice#3/1` means attempt 1 of the operation `alice#3`.
 *
 * A refusal tells the client that the attempt will never take effect, so a duplicate made by the network must get the
 * same decision as the original. Keep the record on disk, so that this still holds after a crash.
 */
export type AdmissionRecord = { readonly accepted: readonly string[]; readonly refused: readonly string[] }

export const emptyAdmissionRecord: AdmissionRecord = { accepted: [], refused: [] }

/** The limit for each list. A duplicate of an older attempt is not recognised. */
const MAX_ATTEMPT_IDS = 64

/** Identifies one attempt of an operation, as in `alice#3/1`. A duplicate has the same id, but a retry does not. */
export const attemptIdOf = ({ op, attempt }: Pick<Call, 'op' | 'attempt'>): string => `${op}/${attempt}`

const withId = (ids: readonly string[], id: string): readonly string[] => {
  if (ids.includes(id)) return ids
  const latest = ids.slice(1 - MAX_ATTEMPT_IDS)
  latest.push(id)
  return latest
}

/** An accepted attempt need not have finished. */
export const wasAttemptAccepted = ({ accepted }: AdmissionRecord, call: Call): boolean =>
  accepted.length > 0 && accepted.includes(attemptIdOf(call))

export const wasAttemptRefused = ({ refused }: AdmissionRecord, call: Call): boolean =>
  refused.length > 0 && refused.includes(attemptIdOf(call))

/** Once an attempt is accepted, the server must not refuse a duplicate, because the original may still take effect. */
export const withAcceptedAttempt = (record: AdmissionRecord, call: Call): AdmissionRecord =>
  call.isUnique ? record : { accepted: withId(record.accepted, attemptIdOf(call)), refused: record.refused }

/**
 * An accepted attempt stays in `accepted` too, as when a service accepts a call and its backend refuses it. An attempt
 * in both lists has failed for good, so the server may either ignore a duplicate or refuse it.
 */
export const withRefusedAttempt = ({ accepted, refused }: AdmissionRecord, call: Call): AdmissionRecord => ({
  accepted,
  refused: withId(refused, attemptIdOf(call)),
})

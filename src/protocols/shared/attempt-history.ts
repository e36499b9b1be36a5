import type { Call } from './call.ts'

/**
 * The most recent attempts that a node has accepted or refused, by ids such as `alice#3/1`. A refusal guarantees that
 * the attempt never takes effect, so a duplicate of a refused attempt must be refused too, and a duplicate of an
 * accepted one must not be. The history belongs on disk, because the guarantee must survive a crash. It is replaced,
 * never mutated.
 */
export type AttemptHistory = { readonly accepted: readonly string[]; readonly refused: readonly string[] }

export const emptyAttemptHistory: AttemptHistory = { accepted: [], refused: [] }

/** How many accepted and how many refused attempts a history keeps. A duplicate of an older one is not recognised. */
const MAX_ATTEMPT_IDS = 64

export const attemptIdOf = ({ op, attempt }: Call): string => `${op}/${attempt}`

const withId = (ids: readonly string[], id: string): readonly string[] =>
  ids.includes(id) ? ids : [...ids, id].slice(-MAX_ATTEMPT_IDS)

/** Whether the node's history lists this attempt of the call as accepted. A retry is a different attempt. */
export const wasAccepted = ({ accepted }: AttemptHistory, call: Call): boolean => accepted.includes(attemptIdOf(call))

/** Whether the node's history lists this attempt of the call as refused. A retry is a different attempt. */
export const wasRefused = ({ refused }: AttemptHistory, call: Call): boolean => refused.includes(attemptIdOf(call))

/** A copy of the history in which this attempt of the call counts as accepted. */
export const withAccepted = ({ accepted, refused }: AttemptHistory, call: Call): AttemptHistory => ({
  accepted: withId(accepted, attemptIdOf(call)),
  refused,
})

/** A copy of the history in which this attempt of the call counts as refused. An earlier acceptance stays on record. */
export const withRefused = ({ accepted, refused }: AttemptHistory, call: Call): AttemptHistory => ({
  accepted,
  refused: withId(refused, attemptIdOf(call)),
})

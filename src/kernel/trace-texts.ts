// Texts that a protocol writes and another layer recognises. They appear in traces and labs, so they must not change.

/** The texts of the notes (`Outbox.note`) that code outside the protocols reads. */
export const NOTE_TEXTS = {
  applied: 'applied',
  rolledBack: 'rolled back',
  /** A failure detector now believes that a node is down. */
  suspect: 'suspect',
  /** A failure detector now believes that a node is up. */
  trust: 'trust',
  decided: 'decided',
  getsVote: 'gets a vote',
  refusesVote: 'refuses a vote',
  becomesLeader: 'becomes leader',
  /** A merchant on a blockchain hands over the goods for a confirmed payment. */
  delivers: 'delivers',
  gaveUp: 'gave up',
  lateAnswer: 'late answer',
  asksAgain: 'asks again',
  queueFull: 'queue full',
  duplicateRecognised: 'duplicate recognised',
} as const

/** The fact labels that code outside the protocols looks for. */
export const FACT_LABELS = { cpu: 'cpu', queue: 'queue' } as const

/** The prefixes of a reply's label, as in `ok 5`, or `no: ` followed by the reason for the failure. */
export const REPLY_PREFIXES = { ok: 'ok ', fail: 'no: ' } as const

/**
 * The prefix of a failure's reason if other nodes did not answer. Their names follow it, and
 * `course/incidents/evidence.ts` extracts them for an incident's logs.
 */
export const SILENT_NODES_REASON_PREFIX = 'nothing from '

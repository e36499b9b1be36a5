// Texts that a protocol writes and another layer recognises. They appear in traces and labs, so they must not change.

/** The texts of the notes (`Outbox.note`) that code outside the protocols reads. */
export const NOTES = {
  applied: 'applied',
  rolledBack: 'rolled back',
  suspect: 'suspect',
  trust: 'trust',
  decided: 'decided',
  getsVote: 'gets a vote',
  refusesVote: 'refuses a vote',
  becomesLeader: 'becomes leader',
  delivers: 'delivers',
  gaveUp: 'gave up',
  lateAnswer: 'late answer',
  asksAgain: 'asks again',
  queueFull: 'queue full',
  duplicateRecognised: 'duplicate recognised',
} as const

/** The fact labels that code outside the protocols looks for. */
export const FACT_LABELS = { cpu: 'cpu', queue: 'queue' } as const

/** How the label of a reply begins: `ok 5`, or `no: ` and the reason. */
export const REPLY_PREFIXES = { ok: 'ok ', fail: 'no: ' } as const

/** How the reason for a failure begins if other nodes did not answer. Their names follow. */
export const NO_ANSWER_PREFIX = 'nothing from '

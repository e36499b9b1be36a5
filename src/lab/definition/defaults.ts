/** The defaults for fields that a lab file leaves out. `labSchema` says what each field means. */
export const labDefaults = {
  seed: 1,
  settlingMs: 2000,
  deadlineMs: 2000,
  openAtMs: 0,
  paceMsPerS: 1000,
  values: 'numbers',
  initial: null,
  invariants: [],
  verdicts: ['linearizable'],
  titles: [],
  cards: {},
  words: {},
  called: {},
  story: {},
} as const

/** The defaults for fields that a node's entry in a lab file leaves out. */
export const nodeDefaults = { syncMs: 0, inboxLimit: 1000 } as const

/** The default link between a client and its nearby node (the client's `at` in the lab file). */
export const defaultLocalLink = { latencyMs: 0.5 } as const

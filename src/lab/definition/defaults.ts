/** The defaults for fields that a lab file leaves out, under their YAML keys. `labSchema` describes each. */
export const labDefaults = {
  seed: 1,
  settlingMs: 2000,
  deadlineMs: 2000,
  /** The simulated time at which the learner starts to watch a run. */
  openAtMs: 0,
  /** The playback speed while workloads generate requests, in simulated ms per real second. */
  paceMsPerS: 1000,
  /** The kind of value that is generated for a write that gives none: numbers (1, 2, 3) or letters (A, B, C). */
  values: 'numbers',
  /** The value of every data key before the first write. */
  initial: null,
  invariants: [],
  verdicts: ['linearizable'],
  cards: {},
  story: {},
} as const

/** The defaults for fields that a node's entry in a lab file leaves out. */
export const nodeDefaults = { syncMs: 0, inboxLimit: 1000 } as const

/** The default link between a client and its nearby node (the client's `at` in the lab file). */
export const defaultLocalLink = { latencyMs: 0.5 } as const

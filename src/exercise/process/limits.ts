/** The watchdog kills a judge process whose resident memory exceeds this. */
export const MAX_JUDGE_MEMORY_MB = 256

export const OUT_OF_MEMORY_MESSAGE = `The code needs more than ${MAX_JUDGE_MEMORY_MB} MB of memory; look for something that keeps growing.`

export const HANG_MESSAGE = 'The code hangs; look for an endless loop or a very slow operation.'

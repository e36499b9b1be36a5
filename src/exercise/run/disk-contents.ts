/**
 * The contents of a machine's disk, as JSON texts. Each key has a prefix, so that a learner's key such as "constructor"
 * does not clash with what every object inherits.
 */
export type DiskContents = Record<string, string>

/** The key under which `DiskContents` stores the learner's `key`. */
export const prefixedDiskKey = (key: string): string => `:${key}`

/**
 * The contents of a machine's disk, as JSON texts. Each key has a prefix, so that a learner's key such as "constructor"
 * does not clash with what every object inherits.
 */
export type DiskContents = Record<string, string>

/**
 * Converts the learner's disk key to a property name of `DiskContents`. The prefix prevents a key such as "constructor"
 * or "__proto__" from clashing with a property that every object inherits.
 */
export const prefixedDiskKey = (key: string): string => `:${key}`

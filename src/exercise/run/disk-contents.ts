/** The contents of a machine's disk, as JSON texts. The property for each key is `diskPropertyOf(key)`. */
export type DiskContents = Record<string, string>

/**
 * The property of `DiskContents` that stores a key. The prefix keeps a key such as "constructor" apart from what every
 * object inherits.
 */
export const diskPropertyOf = (key: string): string => `:${key}`

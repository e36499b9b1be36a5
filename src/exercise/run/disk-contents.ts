/** The contents of a machine's disk, as JSON texts. Each key is stored with a prefix (see `diskPropertyOf`). */
export type DiskContents = Record<string, string>

/**
 * The property of `DiskContents` that stores a key. The prefix keeps a key such as "constructor" apart from what every
 * object inherits.
 */
export const diskPropertyOf = (key: string): string => `:${key}`

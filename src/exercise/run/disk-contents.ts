/** The contents of a machine's disk, as JSON texts. Each key is stored with a prefix (see `prefixedDiskKey`). */
export type DiskContents = Record<string, string>

/** The prefix keeps a key such as "constructor" apart from what every object inherits. */
export const prefixedDiskKey = (key: string): string => `:${key}`

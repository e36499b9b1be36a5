/** JSON texts, by `prefixedDiskKey`. */
export type DiskContents = Record<string, string>

/** The prefix keeps a key such as "constructor" or "__proto__" from clashing with what every object inherits. */
export const prefixedDiskKey = (key: string): string => `:${key}`

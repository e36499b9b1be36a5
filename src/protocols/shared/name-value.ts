// Some options are lists of `name=value` entries, such as a secure client's `routes`.

const parsePair = (entry: string): readonly [string, string] => {
  const separator = entry.indexOf('=')
  return separator < 0 ? [entry, ''] : [entry.slice(0, separator), entry.slice(separator + 1)]
}

/**
 * Splits each `name=value` entry at its first `=`, keeping the entries in order. An entry without `=` has an empty
 * value.
 */
export const parseNameValuePairs = (entries: readonly string[]): readonly (readonly [string, string])[] =>
  entries.map(parsePair)

/** The values of all `name=value` entries with this name. */
export const valuesPairedWithName = (entries: readonly string[], name: string): readonly string[] =>
  parseNameValuePairs(entries).flatMap(([entryName, value]) => (entryName === name ? [value] : []))

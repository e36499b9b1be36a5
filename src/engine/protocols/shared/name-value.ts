// Some options are lists of `name=value` entries, such as a secure client's `routes`.

const parsePair = (entry: string): readonly [string, string] => {
  const separator = entry.indexOf('=')
  return separator < 0 ? [entry, ''] : [entry.slice(0, separator), entry.slice(separator + 1)]
}

/** Splits at the first `=`. An entry without one has an empty value. */
export const parseNameValuePairs = (entries: readonly string[]): readonly (readonly [string, string])[] =>
  entries.map(parsePair)

export const valuesPairedWithName = (entries: readonly string[], name: string): readonly string[] =>
  parseNameValuePairs(entries).flatMap(([entryName, value]) => (entryName === name ? [value] : []))

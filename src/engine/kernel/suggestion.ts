/** The number of insertions, deletions, substitutions and swaps of neighbouring letters that turn `a` into `b`. */
const editDistance = (a: string, b: string): number => {
  let rowBefore: readonly number[] = []
  let row = Array.from({ length: b.length + 1 }, (_, column) => column)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const substitution = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      const swap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? (rowBefore[j - 2] ?? 0) + 1 : Infinity
      next.push(Math.min(substitution, swap, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1))
    }
    rowBefore = row
    row = next
  }
  return row[b.length] ?? 0
}

/** The most similar word comes first. */
export const sortBySimilarity = (word: string, known: readonly string[]): readonly string[] => {
  const distances = new Map(known.map(name => [name, editDistance(word.toLowerCase(), name.toLowerCase())]))
  return known.toSorted((a, b) => (distances.get(a) ?? 0) - (distances.get(b) ?? 0))
}

/** By default, one edit is allowed for every three letters, and at least one. */
export const isLikelyTypo = (
  word: string,
  known: string,
  maxEdits = Math.max(1, Math.floor(known.length / 3)),
): boolean => editDistance(word.toLowerCase(), known.toLowerCase()) <= maxEdits

/** The end of an error message about an unknown word. `fallback` is used if no known word is similar. */
export const formatSuggestion = (word: string, known: readonly string[], fallback?: string): string => {
  const closest = sortBySimilarity(word, known)[0]
  if (closest !== undefined && isLikelyTypo(word, closest)) return `did you mean "${closest}"?`
  if (fallback !== undefined) return fallback
  return known.length === 0 ? 'there are none.' : `there ${known.length === 1 ? 'is' : 'are'} ${known.join(', ')}.`
}

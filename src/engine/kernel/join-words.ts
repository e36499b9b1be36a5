const joinWith = (conjunction: string, words: readonly string[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${conjunction} ${words.at(-1)}`

/** `a, b and c` */
export const joinWithAnd = (words: readonly string[]): string => joinWith('and', words)

/** `a, b or c` */
export const joinWithOr = (words: readonly string[]): string => joinWith('or', words)

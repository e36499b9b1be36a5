/** `what` is a kind of thing, such as `goal`, and `known` lists the lab's names of that kind. */
export const notInLabMessage = (what: string, name: string, known: readonly string[]): string =>
  `the lab has no ${what} "${name}"; ${known.length === 0 ? 'it has none' : `it has ${known.join(', ')}`}`

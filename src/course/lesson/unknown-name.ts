/**
 * The error text for a name that the lab does not define, such as `the lab has no goal "x"; it has a, b`. `known` lists
 * the lab's names of the same `kind`.
 */
export const notInLabMessage = (kind: string, name: string, known: readonly string[]): string =>
  `the lab has no ${kind} "${name}"; ${known.length === 0 ? 'it has none' : `it has ${known.join(', ')}`}`

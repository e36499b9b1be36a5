/**
 * Unlike `isSameJson`, this tells apart objects whose keys are in a different order. The order matters in a lab's file,
 * where it gives the order of the knobs and of their values.
 */
export const isSameJsonIncludingKeyOrder = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Orders strings by their UTF-16 code units. Unlike `localeCompare`, this order is the same on every machine. */
export const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

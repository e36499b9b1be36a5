/** The keys that kill, partition, drop and heal. */
export const FAULT_LETTERS = ['k', 'p', 'd', 'h'] as const
export type FaultLetter = (typeof FAULT_LETTERS)[number]

export const isFaultLetter = (letter: string): letter is FaultLetter => FAULT_LETTERS.some(one => one === letter)

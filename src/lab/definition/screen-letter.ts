import type { Lab } from './lab.ts'

/**
 * The letter that the learner reads and presses for a move or a switch. Everything else knows it by `letter`: scripts,
 * run codes, JSON, a page's settings and the player.
 */
export const screenLetterOf = ({ definition }: Pick<Lab, 'definition'>, letter: string): string =>
  definition.screenLetters?.[letter] ?? letter

export const screenLettersOf = (lab: Lab, letters: readonly string[]): readonly string[] =>
  letters.map(letter => screenLetterOf(lab, letter))

/** Undefined if no move or switch has `typed` as its letter on the screen. */
export const scriptLetterOf = (lab: Lab, typed: string): string | undefined =>
  lab.names.keys.find(letter => screenLetterOf(lab, letter) === typed)

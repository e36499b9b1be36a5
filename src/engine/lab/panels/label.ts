import type { CategoricalColour } from '../definition/panels/vocabulary.ts'

/**
 * The colour of a label. `ok` and `bad` mark something as right or wrong, and `strong` emphasises it. `highlight` marks
 * the decisive spot, or something that the lesson's text mentions.
 */
export type Tint = CategoricalColour | 'plain' | 'strong' | 'dim' | 'ok' | 'bad' | 'highlight' | 'struck'

export interface TintedLabel {
  readonly text: string
  readonly tint?: Tint | undefined
}

export const BLANK: TintedLabel = { text: '' }

/**
 * For something that has just vanished, such as an overwritten value. The bars show that in terminals that cannot
 * strike text through, and become `~` in ASCII.
 */
export const struckLabel = (text: string): TintedLabel => ({ text: `―${text}―`, tint: 'struck' })

/** Replaces the bars of each `struckLabel` with words, for a screen reader. */
export const spellOutStruck = (sentence: string): string => sentence.replace(/\u2015(.*?)\u2015/g, '$1 (struck out)')

/** A lab file says `old` for `dim`, and `lit` for `highlight`. */
export const tintFromLabFile = (
  tint: Exclude<Tint, 'dim' | 'highlight'> | 'old' | 'lit' | undefined,
): Tint | undefined => (tint === 'old' ? 'dim' : tint === 'lit' ? 'highlight' : tint)

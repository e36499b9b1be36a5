/**
 * Colours that only tell values, terms or versions apart. Unlike the colours `ok` and `bad`, they do not say that
 * anything is right or wrong.
 */
export const NEUTRAL_COLOURS = ['cyan', 'magenta', 'blue'] as const
export type NeutralColour = (typeof NEUTRAL_COLOURS)[number]

/**
 * The colour of a label. `ok` and `bad` mark something as right or wrong, and `strong` emphasises it. `highlight` marks
 * the decisive spot, or something that the lesson's text mentions.
 */
export type LabelColour = NeutralColour | 'plain' | 'strong' | 'dim' | 'ok' | 'bad' | 'highlight'

/** A piece of text in a panel's picture, with its colour. */
export interface Label {
  readonly text: string
  /** The text's colour, which lab files call `tint`. */
  readonly tint?: LabelColour | undefined
}

/** The colour for a `tint` in a lab file, where `dim` is spelt `old` and `highlight` is spelt `lit`. */
export const colourOfTint = (
  tint: Exclude<LabelColour, 'dim' | 'highlight'> | 'old' | 'lit' | undefined,
): LabelColour | undefined => (tint === 'old' ? 'dim' : tint === 'lit' ? 'highlight' : tint)

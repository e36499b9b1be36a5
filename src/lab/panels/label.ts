/** Colours that only tell values, terms or versions apart, without marking anything as right or wrong. */
export const CATEGORICAL_COLOURS = ['cyan', 'magenta', 'blue'] as const
export type CategoricalColour = (typeof CATEGORICAL_COLOURS)[number]

/**
 * The colour of a label. `ok` and `bad` mark something as right or wrong, and `strong` emphasises it. `highlight` marks
 * the decisive spot, or something that the lesson's text mentions.
 */
export type LabelColour = CategoricalColour | 'plain' | 'strong' | 'dim' | 'ok' | 'bad' | 'highlight'

export interface Label {
  readonly text: string
  readonly tint?: LabelColour | undefined
}

/** A lab file writes `old` for `dim`, and `lit` for `highlight`. */
export const colourOfTint = (
  tint: Exclude<LabelColour, 'dim' | 'highlight'> | 'old' | 'lit' | undefined,
): LabelColour | undefined => (tint === 'old' ? 'dim' : tint === 'lit' ? 'highlight' : tint)

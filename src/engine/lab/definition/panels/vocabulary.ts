// These lists are apart from the schemas that use them, so that drawing a panel does not load zod.

/** Colours that only tell values, terms or versions apart, without marking anything as right or wrong. */
export const CATEGORICAL_COLOURS = ['cyan', 'magenta', 'blue'] as const
export type CategoricalColour = (typeof CATEGORICAL_COLOURS)[number]

/** A `share` is a fraction, which is shown as a percentage. */
export const QUANTITY_UNITS = ['ms', 'count', 'perSecond', 'bytes', 'share', 'usd'] as const

export const POINT_MARK_SIGNS = ['event', 'ok', 'bad', 'unknown', 'note'] as const

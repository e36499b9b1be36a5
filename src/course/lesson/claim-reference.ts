const OPENING = /\{\{([a-z0-9-]+)\./.source

/**
 * A reference to a statistic that a claim measures, such as `{{lost.percent}}`. The groups are the claim's id and the
 * statistic's name.
 */
export const CLAIM_REFERENCE = new RegExp(OPENING + /([a-z]+(?::[^}]+)?)\}\}/.source, 'g')

/**
 * The start of a reference to a statistic that counts the runs that met the claim's `expect`. The groups are as in
 * `CLAIM_REFERENCE`.
 */
export const CLAIM_COUNT_REFERENCE = new RegExp(OPENING + /(hits|percent|low|high)\b/.source, 'g')

/** Anything that may have been meant as a reference, even with spaces, capitals or a missing brace. */
export const LOOSE_CLAIM_REFERENCE = /\{\{\s*([\w-]+)[^{}]*\}\}?/g

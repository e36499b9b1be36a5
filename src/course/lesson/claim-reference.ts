const OPENING = /\{\{([a-z0-9-]+)\./.source

/** A reference to a claim's number, such as `{{lost.percent}}`. The groups are the claim's id and the figure. */
export const CLAIM_REFERENCE = new RegExp(OPENING + /([a-z]+(?::[^}]+)?)\}\}/.source, 'g')

/** The start of a reference to a figure that counts the runs that met the claim's `expect`, with the same groups. */
export const CLAIM_COUNT_REFERENCE = new RegExp(OPENING + /(hits|percent|low|high)\b/.source, 'g')

/** Anything that may have been meant as a reference, even with spaces, capitals or a missing brace. */
export const LOOSE_CLAIM_REFERENCE = /\{\{\s*([\w-]+)[^{}]*\}\}?/g

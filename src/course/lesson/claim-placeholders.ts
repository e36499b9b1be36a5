const OPENING = /\{\{([a-z0-9-]+)\./.source

/**
 * Matches a placeholder for a simulated result in a lesson's prose, such as `{{lost.percent}}`. The first capture group
 * (`lost`) is the id of a claim, which is a statement that the build verifies by simulation. The second (`percent`) is
 * the name of a figure.
 */
export const CLAIM_PLACEHOLDER = new RegExp(OPENING + /([a-z]+(?::[^}]+)?)\}\}/.source, 'g')

/**
 * Matches the start of a placeholder that quotes how often a claim's runs met its condition: `hits`, `percent`, or the
 * bounds `low` and `high` of the percentage's confidence interval. It captures the claim's id and the figure.
 */
export const CLAIM_FREQUENCY_PLACEHOLDER = new RegExp(OPENING + /(hits|percent|low|high)\b/.source, 'g')

/**
 * Like `CLAIM_PLACEHOLDER`, but also matches mistyped placeholders, such as `{{ Lost.percent }`, so that they can be
 * reported.
 */
export const LOOSE_CLAIM_PLACEHOLDER = /\{\{\s*([\w-]+)[^{}]*\}\}?/g

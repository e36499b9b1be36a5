/**
 * Matches a placeholder for a simulated result in a lesson's prose, such as `{{lost.percent}}`. The first capture group
 * (`lost`) is the id of a claim, which is a statement that the build verifies by simulation. The second (`percent`) is
 * the figure to quote. If the claim compares several knob values, the figure can end with one: `percent:mode=safe`.
 */
export const CLAIM_PLACEHOLDER = /\{\{([a-z0-9-]+)\.([a-z]+(?::[^}]+)?)\}\}/g

/**
 * Matches a placeholder that quotes how often a claim's runs met its condition: `hits`, `percent`, or the bounds `low`
 * and `high` of the percentage's confidence interval. It captures the claim's id and that word. The match ends there,
 * because a suffix such as `:mode=safe` may follow.
 */
export const CLAIM_FREQUENCY_PLACEHOLDER = /\{\{([a-z0-9-]+)\.(hits|percent|low|high)\b/g

/**
 * Like `CLAIM_PLACEHOLDER`, but also matches mistyped placeholders, such as `{{ Lost.percent }`, so that they can be
 * reported.
 */
export const LOOSE_CLAIM_PLACEHOLDER = /\{\{\s*([\w-]+)[^{}]*\}\}?/g

const OPENING = /\{\{([a-z0-9-]+)\./.source

/**
 * A placeholder in a lesson's prose for a simulated result, such as `{{lost.percent}}`. The capture groups are the id
 * of a claim (a statement that the build verifies by simulation) and the name of a statistic.
 */
export const CLAIM_REFERENCE = new RegExp(OPENING + /([a-z]+(?::[^}]+)?)\}\}/.source, 'g')

/**
 * Matches `{{lost.hits`, and likewise the other placeholders that count the runs meeting a condition. `lesson check`
 * uses it to report those whose claim has no condition. The capture groups are as in `CLAIM_REFERENCE`.
 */
export const CLAIM_COUNT_REFERENCE = new RegExp(OPENING + /(hits|percent|low|high)\b/.source, 'g')

/** Also matches mistyped placeholders for simulated results, such as `{{ Lost.percent }`, so they can be reported. */
export const LOOSE_CLAIM_REFERENCE = /\{\{\s*([\w-]+)[^{}]*\}\}?/g

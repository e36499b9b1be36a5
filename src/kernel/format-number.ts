/** Formats a number with thousands separators: `31,605`. */
export const formatWithCommas = (value: number): string => value.toLocaleString('en-US')

/** Formats a fraction as a whole percentage: `25 %` for 0.25. */
export const formatPercent = (fraction: number): string => `${Math.round(100 * fraction)} %`

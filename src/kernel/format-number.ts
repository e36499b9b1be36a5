/** Formats a number with thousands separators: `31,605`. */
export const formatWithCommas = (value: number): string => value.toLocaleString('en-US')

/** Formats a fraction of 1 as a whole percentage: `25 %`. */
export const formatPercent = (share: number): string => `${Math.round(100 * share)} %`

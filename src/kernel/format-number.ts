/** Formats a number with thousands separators: `31,605`. */
export const formatWithCommas = (value: number): string => value.toLocaleString('en-US')

export const formatPercent = (fraction: number): string => `${Math.round(100 * fraction)} %`

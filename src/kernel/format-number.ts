export const formatWithCommas = (value: number): string => value.toLocaleString('en-US')

/** `25 %` for 0.25. */
export const formatPercent = (fraction: number): string => `${Math.round(100 * fraction)} %`

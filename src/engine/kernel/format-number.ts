export const formatWithCommas = (value: number): string => value.toLocaleString('en-US')

/** `25 %` for 0.25. */
export const formatPercent = (fraction: number): string => `${Math.round(100 * fraction)} %`

export const formatRounded = (value: number): string =>
  value === 0 || value >= 100 ? formatWithCommas(Math.round(value)) : String(Number(value.toPrecision(2)))

import { formatRounded } from './format-number.ts'

export const SECOND_MS = 1000
export const MINUTE_MS = 60 * SECOND_MS
export const HOUR_MS = 60 * MINUTE_MS
export const DAY_MS = 24 * HOUR_MS

export const msToUs = (ms: number): number => Math.max(0, Math.round(ms * 1000))

/** Without the unit: `0.50`. */
export const formatUsAsSeconds = (us: number, decimals = 2): string => (us / 1e6).toFixed(decimals)

/** `0.50–1.25`, or only `0.50` if both ends read the same. */
export const formatUsSpan = (firstUs: number, lastUs = firstUs, decimals = 2): string => {
  const [first, last] = [formatUsAsSeconds(firstUs, decimals), formatUsAsSeconds(lastUs, decimals)]
  return first === last ? first : `${first}–${last}`
}

/** With the unit: `1.5 s`. */
export const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

/** Without trailing zeros: `2 s`, `1.25 s`. */
export const formatTrimmedSeconds = (ms: number, maxDecimals = 2): string =>
  `${Number((ms / 1000).toFixed(maxDecimals))} s`

export const formatMilliseconds = (ms: number): string => `${Math.round(ms)} ms`

/** For a design's settings, which should read as they were written: `450 ms`, `1.25 s`, `90 s`, `5 min`. */
export const formatDuration = (ms: number): string => {
  if (ms < SECOND_MS) return `${Number(ms.toFixed(1))} ms`
  const isMinutes = ms >= 2 * MINUTE_MS && ms % MINUTE_MS === 0
  return isMinutes ? `${ms / MINUTE_MS} min` : formatTrimmedSeconds(ms)
}

/** For measurements, which get two significant digits below 100: `0.25 ms`, `1.2 s`, `300 s`, `2.5 hours`. */
export const formatMeasuredDuration = (ms: number): string => {
  if (ms >= 2 * DAY_MS) return `${formatRounded(ms / DAY_MS)} days`
  if (ms >= 2 * HOUR_MS) return `${formatRounded(ms / HOUR_MS)} hours`
  if (ms >= 10 * MINUTE_MS) return `${formatRounded(ms / MINUTE_MS)} min`
  return ms >= SECOND_MS ? `${formatRounded(ms / SECOND_MS)} s` : `${formatRounded(ms)} ms`
}

export const formatDurationUs = (us: number): string => formatMeasuredDuration(us / 1000)

/** For example `250 ms`, `1.5 s` or `3 days`. */
export const formatRoughDurationMs = (ms: number): string => {
  if (ms < 1000) return formatMilliseconds(ms)
  if (ms < 100_000) return formatTrimmedSeconds(ms, 1)
  if (ms < 7_200_000) return `${Number((ms / 60_000).toFixed(1))} min`
  return ms < 2 * DAY_MS ? `${Math.round(ms / 3_600_000)} hours` : `${Math.round(ms / DAY_MS)} days`
}

/** From here on, a duration would round to `1000 ms`. */
const ROUNDS_TO_ONE_SECOND_US = 999_500

/** Can be negative, and has no unit above seconds: `-12.5 ms`, `1.25 s`. */
export const formatAxisDurationUs = (us: number): string =>
  Math.abs(us) < ROUNDS_TO_ONE_SECOND_US
    ? `${Number((us / 1e3).toPrecision(3))} ms`
    : `${Number(formatUsAsSeconds(us))} s`

/** `0.125 s`, `1.2 s`. A cache's notes contain this text, so changing it changes traces. */
export const formatCacheAge = (us: number): string => `${Number((us / 1e6).toFixed(us < 1e6 ? 3 : 1))} s`

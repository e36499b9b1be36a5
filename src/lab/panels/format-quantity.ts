import { formatWithCommas } from '../../kernel/format-number.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../kernel/time.ts'

/** A `share` is a fraction, which is shown as a percentage. */
export const QUANTITY_UNITS = ['ms', 'count', 'perSecond', 'bytes', 'share', 'usd'] as const

const formatRounded = (value: number): string =>
  value === 0 || value >= 100 ? formatWithCommas(Math.round(value)) : String(Number(value.toPrecision(2)))

const formatDurationMs = (ms: number): string => {
  if (ms >= 2 * DAY_MS) return `${formatRounded(ms / DAY_MS)} days`
  if (ms >= 2 * HOUR_MS) return `${formatRounded(ms / HOUR_MS)} hours`
  if (ms >= 10 * MINUTE_MS) return `${formatRounded(ms / MINUTE_MS)} min`
  return ms >= SECOND_MS ? `${formatRounded(ms / SECOND_MS)} s` : `${formatRounded(ms)} ms`
}

export const formatDurationUs = (us: number): string => formatDurationMs(us / 1000)

export const formatQuantity = (value: number, unit: (typeof QUANTITY_UNITS)[number]): string => {
  switch (unit) {
    case 'ms':
      return formatDurationMs(value)
    case 'bytes':
      return value >= 1e6
        ? `${formatRounded(value / 1e6)} MB`
        : value >= 1000
          ? `${formatRounded(value / 1000)} kB`
          : `${formatRounded(value)} bytes`
    case 'share':
      return `${formatRounded(value * 100)} %`
    case 'perSecond':
      return `${formatRounded(value)} a second`
    case 'usd':
      return value < 0.01 && value > 0 ? `$${value.toPrecision(2)}` : `$${value.toFixed(2)}`
    case 'count':
      return formatRounded(value)
  }
}

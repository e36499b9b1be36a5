import { formatRounded } from '../../kernel/format-number.ts'
import { formatMeasuredDuration } from '../../kernel/time.ts'

/** A `share` is a fraction, which is shown as a percentage. */
export const QUANTITY_UNITS = ['ms', 'count', 'perSecond', 'bytes', 'share', 'usd'] as const

export const formatQuantity = (value: number, unit: (typeof QUANTITY_UNITS)[number]): string => {
  switch (unit) {
    case 'ms':
      return formatMeasuredDuration(value)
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

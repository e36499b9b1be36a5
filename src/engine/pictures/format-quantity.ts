import { formatRounded } from '../kernel/format-number.ts'
import { formatMeasuredDuration } from '../kernel/time.ts'
import type { QUANTITY_UNITS } from '../lab/definition/panels/vocabulary.ts'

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
      return value < 0.01 && value > 0
        ? `$${value.toPrecision(2)}`
        : `$${Number(value.toFixed(2)).toLocaleString('en-US', { minimumFractionDigits: 2 })}`
    case 'count':
      return formatRounded(value)
  }
}

import { formatWithCommas } from '../../kernel/format-number.ts'
import { withErrorLocation } from '../loading/content-error.ts'
import { CLAIM_PLACEHOLDER } from './claim-placeholders.ts'

/**
 * Formats a number for prose: non-integers below 100 get three significant digits, larger values are rounded to
 * integers, and thousands separators start at 10,000.
 */
const formatNumber = (value: number | string): string => {
  if (typeof value === 'string') return value
  if (!Number.isInteger(value) && Math.abs(value) < 100) return String(Number(value.toPrecision(3)))
  const integer = value.toFixed(0)
  return Math.abs(value) < 10_000 ? integer : formatWithCommas(Number(integer))
}

/**
 * Replaces each placeholder in a lesson's text with a simulated result. For example, `{{lost.percent}}` becomes the
 * statistic `percent` of the lab's claim `lost`.
 *
 * A number from `statisticOfClaim` is rounded and formatted for prose, while a string, such as "(not measured)", is
 * inserted unchanged. `firstLine` is the line of `file` on which `text` starts.
 */
export const interpolateClaims = (
  text: string,
  file: string,
  firstLine: number,
  statisticOfClaim: (claim: string, statistic: string) => number | string,
): string =>
  text
    .split('\n')
    .map((line, index) =>
      line.replace(CLAIM_PLACEHOLDER, (_, claim: string, statistic: string) =>
        formatNumber(withErrorLocation({ file, line: firstLine + index }, () => statisticOfClaim(claim, statistic))),
      ),
    )
    .join('\n')

import { ContentError } from '../loading/content-error.ts'
import { CLAIM_REFERENCE } from './claim-reference.ts'

/**
 * Calls `measure`, which simulates a claim and returns one of its numbers, and rethrows any failure as a ContentError
 * at `location`.
 */
export const measureClaimAt = <T>(location: ConstructorParameters<typeof ContentError>[0], measure: () => T): T => {
  try {
    return measure()
  } catch (error) {
    throw new ContentError(location, error instanceof Error ? error.message : String(error))
  }
}

/**
 * Formats a number for prose: non-integers below 100 get three significant digits, larger values are rounded to
 * integers, and thousands separators start at 10,000.
 */
const formatNumber = (value: number | string): string => {
  if (typeof value === 'string') return value
  if (!Number.isInteger(value) && Math.abs(value) < 100) return String(Number(value.toPrecision(3)))
  const integer = value.toFixed(0)
  return Math.abs(value) < 10_000 ? integer : integer.replace(/\B(?=(\d{3})+$)/g, ',')
}

/**
 * Replaces each `{{CLAIM.FIGURE}}` in the text, such as `{{lost.percent}}`, with the number that this claim of the lab
 * measures. `measureClaim` simulates the claim and returns the figure, or a placeholder text, which is inserted
 * unchanged. `firstLine` is the line of `file` on which `text` starts.
 */
export const interpolateClaims = (
  text: string,
  file: string,
  firstLine: number,
  measureClaim: (claim: string, figure: string) => number | string,
): string =>
  text
    .split('\n')
    .map((line, index) =>
      line.replace(CLAIM_REFERENCE, (_, claim: string, figure: string) =>
        formatNumber(measureClaimAt({ file, line: firstLine + index }, () => measureClaim(claim, figure))),
      ),
    )
    .join('\n')

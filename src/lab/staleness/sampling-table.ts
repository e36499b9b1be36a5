import { sampleDistributionMs } from '../../sim/distribution.ts'
import type { DurationDistributionMs } from '../../sim/spec.ts'

/** A `SamplingTable` divides the probabilities from 0 to 1 into 2^INTERVAL_BITS equal intervals. A rough choice. */
const INTERVAL_BITS = 10
const INTERVAL_COUNT = 1 << INTERVAL_BITS
/**
 * How many low bits of a random 32-bit word give the offset within an interval of a `SamplingTable`. The high bits pick
 * the interval.
 */
const OFFSET_BITS = 32 - INTERVAL_BITS
const INTERVAL_WIDTH = 1 << OFFSET_BITS

/** The largest relative error that interpolation may have. In an interval with more, samples are computed exactly. */
const MAX_INTERPOLATION_ERROR = 1e-4

/**
 * A piecewise linear approximation of a distribution's inverse CDF, for drawing millions of samples. The probabilities
 * from 0 to 1 are divided into equal intervals, and each array has one entry per interval.
 */
export interface SamplingTable {
  readonly distribution: DurationDistributionMs
  /**
   * For each interval of probabilities, the inverse CDF at its start, in ms. NaN marks an interval that is too curved
   * to interpolate, whose samples must be computed exactly.
   */
  readonly startValues: Float64Array
  /** For each interval of probabilities, how much the inverse CDF changes from its start to its end, in ms. */
  readonly deltas: Float64Array
}

/**
 * A marker in `SamplingTable.startValues`. It means that a straight line approximates the inverse CDF too poorly in
 * this interval of probabilities, so samples there must be computed exactly.
 */
const NOT_LINEAR = Number.NaN
const MAX_WORD = 0xffffffff

/** Maps a random 32-bit word to a number strictly between 0 and 1. */
const fractionOf = (word: number): number => (word + 0.5) / 0x100000000

/**
 * Tabulates a distribution, so that samples can be interpolated. Computing each one exactly takes logarithms and
 * powers, which would dominate the cost of sampling.
 *
 * A sample is a function of a random 32-bit word. The table divides the range of those words into equal intervals, and
 * holds a straight line for each. An interval that no line fits is marked, and its samples are computed exactly.
 */
export const createSamplingTable = (distribution: DurationDistributionMs): SamplingTable => {
  const sampleAt = (interval: number): number =>
    sampleDistributionMs(distribution, fractionOf(Math.min(interval * INTERVAL_WIDTH, MAX_WORD)))
  const startValues = new Float64Array(INTERVAL_COUNT)
  const deltas = new Float64Array(INTERVAL_COUNT)
  for (let interval = 0; interval < INTERVAL_COUNT; interval++) {
    const [from, to] = [sampleAt(interval), sampleAt(interval + 1)]
    const isLinear = [0.25, 0.5, 0.75].every(offset => {
      const value = sampleAt(interval + offset)
      return Math.abs(from + offset * (to - from) - value) <= MAX_INTERPOLATION_ERROR * Math.abs(value)
    })
    startValues[interval] = isLinear ? from : NOT_LINEAR
    deltas[interval] = to - from
  }
  return { distribution, startValues, deltas }
}

/**
 * Draws a sample of the table's distribution, given a random 32-bit word. The word's high bits pick an interval of the
 * table, and its low bits a point within it. The result is in ms and never negative.
 */
export const sampleDurationMs = ({ distribution, startValues, deltas }: SamplingTable, word: number): number => {
  const interval = word >>> OFFSET_BITS
  const offset = word & (INTERVAL_WIDTH - 1)
  const from = startValues[interval] as number
  const canInterpolate = !Number.isNaN(from)
  const value = canInterpolate
    ? from + ((deltas[interval] as number) * offset) / INTERVAL_WIDTH
    : sampleDistributionMs(distribution, fractionOf(word))
  return Math.max(value, 0)
}

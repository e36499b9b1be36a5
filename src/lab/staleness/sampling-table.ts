import { sampleDistributionMs } from '../../sim/distribution.ts'
import type { DurationDistributionMs } from '../../sim/spec.ts'

/** A `SamplingTable` divides the uniform numbers from 0 to 1 into 2^INTERVAL_BITS equal intervals. */
const INTERVAL_BITS = 10
const INTERVAL_COUNT = 1 << INTERVAL_BITS
/**
 * How many low bits of a random 32-bit word give the offset within an interval of a `SamplingTable`. The high bits pick
 * the interval.
 */
const OFFSET_BITS = 32 - INTERVAL_BITS
const INTERVAL_WIDTH = 1 << OFFSET_BITS

/** The largest relative error of interpolation. An interval that is further off is sampled exactly instead. */
const MAX_INTERPOLATION_ERROR = 1e-4

/**
 * A piecewise linear approximation of `sampleDistributionMs`, for sampling a distribution millions of times. The
 * uniform numbers from 0 to 1 are divided into equal intervals, and each array has one entry per interval.
 */
export interface SamplingTable {
  readonly distribution: DurationDistributionMs
  /**
   * The sample at the start of each interval. NaN if the distribution curves or jumps too much in that interval for
   * linear interpolation.
   */
  readonly startValues: Float64Array
  /** The sample at the end of each interval minus the one at its start. */
  readonly deltas: Float64Array
}

/** Maps a random 32-bit word to a number strictly between 0 and 1. */
const fractionOf = (word: number): number => (word + 0.5) / 0x100000000

/**
 * Precomputes samples to interpolate between, because computing each one exactly takes logarithms and powers, which
 * would dominate the cost of sampling.
 */
export const createSamplingTable = (distribution: DurationDistributionMs): SamplingTable => {
  const sampleAt = (interval: number): number =>
    sampleDistributionMs(distribution, fractionOf(Math.min(interval * INTERVAL_WIDTH, 0xffffffff)))
  const startValues = new Float64Array(INTERVAL_COUNT)
  const deltas = new Float64Array(INTERVAL_COUNT)
  for (let interval = 0; interval < INTERVAL_COUNT; interval++) {
    const [from, to] = [sampleAt(interval), sampleAt(interval + 1)]
    const isLinear = [0.25, 0.5, 0.75].every(offset => {
      const value = sampleAt(interval + offset)
      return Math.abs(from + offset * (to - from) - value) <= MAX_INTERPOLATION_ERROR * Math.abs(value)
    })
    startValues[interval] = isLinear ? from : Number.NaN
    deltas[interval] = to - from
  }
  return { distribution, startValues, deltas }
}

/** Draws a sample of the distribution, given a random 32-bit word. The result is in ms and never negative. */
export const sampleFromTableMs = ({ distribution, startValues, deltas }: SamplingTable, word: number): number => {
  const interval = word >>> OFFSET_BITS
  const from = startValues[interval] as number
  const value = Number.isNaN(from)
    ? sampleDistributionMs(distribution, fractionOf(word))
    : from + ((deltas[interval] as number) * (word & (INTERVAL_WIDTH - 1))) / INTERVAL_WIDTH
  return Math.max(value, 0)
}

/**
 * How often durations of each length occurred. Lengths share a bin where they agree in their first 11 binary digits, so that a percentile
 * is right to three decimal digits, however many durations there are and whoever counted them. (HdrHistogram does the same.)
 */
export type Histogram = Uint32Array

/** What is left of the 32 bits of a floating-point number: its exponent and 11 binary digits. */
const DROPPED_BITS = 12
const bits = new Int32Array(1)
const number = new Float32Array(bits.buffer)

const binOf = (ms: number): number => {
  number[0] = ms
  return (bits[0] as number) >> DROPPED_BITS
}

const msOf = (bin: number): number => {
  bits[0] = bin << DROPPED_BITS
  return number[0] as number
}

/** Less than a microsecond counts as nothing. */
const FIRST_BIN = binOf(0.001)
/** Longer than twelve days counts as twelve days. */
const BINS = binOf(1e9) - FIRST_BIN + 1

export const newHistogram = (): Histogram => new Uint32Array(BINS)

export const countMs = (histogram: Histogram, ms: number): void => {
  const bin = Math.min(BINS - 1, Math.max(0, binOf(ms) - FIRST_BIN))
  histogram[bin] = (histogram[bin] as number) + 1
}

export const addHistograms = (a: Histogram, b: Histogram): Histogram => {
  const sum = a.slice()
  for (let bin = 0; bin < BINS; bin++) sum[bin] = (a[bin] as number) + (b[bin] as number)
  return sum
}

/** The shortest duration that at least this share of all does not exceed, in ms, with three digits. */
export const percentileMs = (histogram: Histogram, share: number): number => {
  const total = histogram.reduce((sum, count) => sum + count, 0)
  let left = Math.max(1, Math.ceil(total * share))
  const bin = histogram.findIndex(count => {
    left -= count
    return left <= 0
  })
  return bin <= 0 ? 0 : Number(msOf(FIRST_BIN + bin).toPrecision(3))
}
/** The share of all durations that are no longer than this, as far as bins can tell. */
export const shareWithin = (histogram: Histogram, ms: number): number => {
  const last = binOf(ms) - FIRST_BIN
  let [within, total] = [0, 0]
  for (let bin = 0; bin < BINS; bin++) {
    const count = histogram[bin] as number
    total += count
    if (bin <= last) within += count
  }
  return within / total
}

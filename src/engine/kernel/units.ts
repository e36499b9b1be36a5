import { formatWithCommas } from './format-number.ts'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from './time.ts'

export interface Scale {
  readonly symbol: string
  /** How many of the unit make one of this scale. */
  readonly factor: number
}

const scales = (factors: { readonly [symbol: string]: number }): readonly Scale[] =>
  Object.entries(factors).map(([symbol, factor]) => ({ symbol, factor }))

/** The smallest comes first. A `share` is a fraction, whereas a `percent` runs from 0 to 100. */
export const SCALES = {
  count: scales({ '': 1 }),
  us: scales({ microseconds: 1, ms: 1000 }),
  ms: scales({ ms: 1, s: SECOND_MS, min: MINUTE_MS, h: HOUR_MS }),
  /** The milliseconds of a run in which a second stands for an hour. */
  timeLapseMs: scales({ h: SECOND_MS }),
  hours: scales({ h: 1 }),
  bytes: scales({ bytes: 1, kB: 1e3, MB: 1e6 }),
  bytesPerS: scales({ 'bytes/s': 1, 'kB/s': 1e3, 'MB/s': 1e6 }),
  perSecond: scales({ 'a second': 1 }),
  share: scales({ '%': 0.01 }),
  percent: scales({ '%': 1 }),
  ppm: scales({ ppm: 1 }),
}

export type Unit = keyof typeof SCALES

/** Removes the noise of binary fractions, as in 0.30000000000000004. */
export const withoutNoise = (value: number): number => Number(value.toPrecision(12))

/** Minutes and hours are used only for whole numbers of them, so 90 s stays 90 s. */
export const scaleFor = (value: number, unit: Unit): Scale =>
  SCALES[unit].findLast(
    ({ factor }) => Math.abs(value) >= factor && (unit !== 'ms' || factor <= SECOND_MS || value % factor === 0),
  ) ?? SCALES[unit][0]!

/** Keeps three decimals, so that a value reads as it was typed. */
export const formatInUnit = (value: number, unit: Unit): string => {
  const { symbol, factor } = scaleFor(value, unit)
  return `${formatWithCommas(value / factor)} ${symbol}`.trim()
}

const decades = (first: number, count: number, multiples: readonly number[]): readonly number[] =>
  count === 0
    ? []
    : [...multiples.map(multiple => withoutNoise(multiple * first)), ...decades(10 * first, count - 1, multiples)]

const ONE_TWO_FIVE = [1, 2, 5]

const ROUND_VALUES: { readonly [Name in Unit]?: readonly number[] } = {
  count: [1, 2, 3, 4, 5, 8, ...decades(10, 6, ONE_TWO_FIVE)],
  ms: [
    ...decades(0.1, 5, ONE_TWO_FIVE),
    ...[SECOND_MS, MINUTE_MS].flatMap(scale => [10, 20, 30, 60, 120, 300].map(count => count * scale)),
  ],
  timeLapseMs: decades(SECOND_MS, 4, ONE_TWO_FIVE),
  share: [0.01, 0.05, 0.1, 0.2, 0.3, 0.5, 0.8, 1],
  percent: [5, 10, 20, 30, 40, 50, 60, 80, 100],
}

const ROUND_VALUES_ON_EACH_SIDE = 4

/** Ascending, and without `value` itself. */
export const roundValuesAround = (value: number, unit: Unit): readonly number[] => {
  const all = ROUND_VALUES[unit] ?? decades(unit === 'perSecond' ? 0.1 : 1, 11, ONE_TWO_FIVE)
  return [
    ...all.filter(round => round < value).slice(-ROUND_VALUES_ON_EACH_SIDE),
    ...all.filter(round => round > value).slice(0, ROUND_VALUES_ON_EACH_SIDE),
  ]
}

import { sum } from '../kernel/sum.ts'
import { msToUs } from '../kernel/time.ts'
import { normalQuantile } from './normal.ts'
import type { DurationDistributionMs } from './spec.ts'

/** `u` is a uniform random number, with 0 < u < 1. */
export const sampleDistributionMs = (distribution: DurationDistributionMs, u: number): number => {
  if (typeof distribution === 'number') return distribution
  if ('constant' in distribution) return distribution.constant
  if ('uniform' in distribution) {
    const { min, max } = distribution.uniform
    return min + u * (max - min)
  }
  if ('normal' in distribution) return distribution.normal.mean + distribution.normal.sd * normalQuantile(u)
  if ('exponential' in distribution) return -distribution.exponential.mean * Math.log(u)
  if ('pareto' in distribution) {
    const { scale, shape } = distribution.pareto
    // This is `scale * u ** (-1 / shape)`. It avoids `**`, whose last bit differs between versions of V8.
    return scale * Math.exp(-Math.log(u) / shape)
  }
  if ('empirical' in distribution) {
    const samples = distribution.empirical
    return samples[Math.floor(u * samples.length)] ?? 0
  }
  return sampleMixtureMs(distribution.mixture, u)
}

const MIXTURE_QUANTILE_SAMPLES = 1000

/** Requires 0 < p < 1. The result is approximate for a `mixture`. */
export const distributionQuantileMs = (distribution: DurationDistributionMs, p: number): number => {
  if (typeof distribution === 'number') return distribution
  // The exponential and Pareto samplers return the quantile at `1 - u` rather than at `u`.
  if ('exponential' in distribution || 'pareto' in distribution) return sampleDistributionMs(distribution, 1 - p)
  if ('empirical' in distribution)
    return sampleDistributionMs({ empirical: distribution.empirical.toSorted((a, b) => a - b) }, p)
  if (!('mixture' in distribution)) return sampleDistributionMs(distribution, p)
  const empirical = Array.from({ length: MIXTURE_QUANTILE_SAMPLES }, (_, index) =>
    sampleDistributionMs(distribution, (index + 0.5) / MIXTURE_QUANTILE_SAMPLES),
  )
  return distributionQuantileMs({ empirical }, p)
}

/**
 * The weights divide 0..1 into intervals. The interval that holds `u` selects the component, and the position of `u`
 * within that interval selects the value.
 */
const sampleMixtureMs = (
  parts: readonly { readonly weight: number; readonly of: DurationDistributionMs }[],
  u: number,
): number => {
  const total = sum(parts.map(part => part.weight))
  let rest = u * total
  for (const [index, part] of parts.entries()) {
    if (rest < part.weight || index === parts.length - 1) {
      const within = Math.min(rest / part.weight, 1 - Number.EPSILON)
      return sampleDistributionMs(part.of, within > 0 ? within : Number.EPSILON)
    }
    rest -= part.weight
  }
  return 0
}

/** `drawUniform` is a function so that a fixed duration does not pay for generating a random number. */
export const sampleDurationUs = (
  distribution: DurationDistributionMs,
  minMs: number,
  drawUniform: () => number,
): number =>
  msToUs(
    Math.max(
      minMs,
      typeof distribution === 'number' ? distribution : sampleDistributionMs(distribution, drawUniform()),
    ),
  )

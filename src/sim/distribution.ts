import { msToUs } from '../kernel/time.ts'
import { normalQuantile } from './normal.ts'
import type { Distribution } from './spec.ts'

/**
 * Turns a uniform random number `u` (0 < u < 1) into one sample of a distribution, in milliseconds. For a uniform or
 * normal distribution, that is the quantile at `u`. For an exponential or Pareto one, it is the quantile at `1 - u`,
 * and for a mixture or a list of samples it need not follow the order of `u` at all.
 *
 * Powers are computed as `exp(a * log(b))`, because the last bit of `**` differs between versions of V8.
 */
export const quantileMs = (distribution: Distribution, u: number): number => {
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
    return scale * Math.exp(-Math.log(u) / shape)
  }
  if ('empirical' in distribution) {
    const samples = distribution.empirical
    return samples[Math.floor(u * samples.length)] ?? 0
  }
  return mixtureQuantileMs(distribution.mixture, u)
}

const PERCENTILE_SAMPLES = 1000

/**
 * The value below which a `share` of the samples lies (0 < share < 1), in milliseconds. Unlike `quantileMs`, it never
 * decreases as `share` grows. For a mixture it is an estimate from evenly spaced samples.
 */
export const percentileMs = (distribution: Distribution, share: number): number => {
  if (typeof distribution === 'number') return distribution
  if ('exponential' in distribution || 'pareto' in distribution) return quantileMs(distribution, 1 - share)
  if ('empirical' in distribution)
    return quantileMs({ empirical: distribution.empirical.toSorted((a, b) => a - b) }, share)
  if (!('mixture' in distribution)) return quantileMs(distribution, share)
  const empirical = Array.from({ length: PERCENTILE_SAMPLES }, (_, index) =>
    quantileMs(distribution, (index + 0.5) / PERCENTILE_SAMPLES),
  )
  return percentileMs({ empirical }, share)
}

/** `u` selects the component. The remainder of `u`, rescaled to 0..1, selects the value within that component. */
const mixtureQuantileMs = (
  parts: readonly { readonly weight: number; readonly of: Distribution }[],
  u: number,
): number => {
  const total = parts.reduce((sum, part) => sum + part.weight, 0)
  let rest = u * total
  for (const [index, part] of parts.entries()) {
    if (rest < part.weight || index === parts.length - 1) {
      const within = Math.min(rest / part.weight, 1 - Number.EPSILON)
      return quantileMs(part.of, within > 0 ? within : Number.EPSILON)
    }
    rest -= part.weight
  }
  return 0
}

/**
 * Samples a duration in integer microseconds, never below `minMs` or 0. `u` draws a uniform random number, and is not
 * called if the distribution is a bare number.
 */
export const sampleUs = (distribution: Distribution, minMs: number, u: () => number): number =>
  msToUs(Math.max(minMs, typeof distribution === 'number' ? distribution : quantileMs(distribution, u())))

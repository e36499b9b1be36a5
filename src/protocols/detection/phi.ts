import { mean } from '../../kernel/sum.ts'

/**
 * Hayashibara, Défago, Yared and Katayama, "The φ Accrual Failure Detector", SRDS 2004. The recent gaps between
 * heartbeats are assumed to be normally distributed. Phi is -log10 of the probability that a gap is longer than the
 * current silence: 1 for one in ten, 2 for one in a hundred.
 */
export type GapDistribution = { readonly meanUs: number; readonly deviationUs: number }

/**
 * Without a minimum, perfectly regular heartbeats would make the smallest delay look impossible. The value is Akka's
 * default.
 */
const MIN_DEVIATION_US = 100_000

/** The mean and standard deviation of the gaps between heartbeats. The deviation is at least `MIN_DEVIATION_US`. */
export const fitGapDistribution = (gapsUs: readonly number[]): GapDistribution => {
  const meanUs = mean(gapsUs)
  const variance = mean(gapsUs.map(us => (us - meanUs) * (us - meanUs)))
  return { meanUs, deviationUs: Math.max(MIN_DEVIATION_US, Math.sqrt(variance)) }
}

/**
 * The natural logarithm of the probability that a standard normal variable exceeds z >= 0. The approximation of that
 * probability is accurate to 0.3 %: Börjesson and Sundberg, IEEE Trans. Communications, 1979.
 */
const logTail = (z: number): number =>
  (-z * z) / 2 - Math.log(Math.sqrt(2 * Math.PI) * (0.661 * z + 0.339 * Math.sqrt(z * z + 5.51)))

/**
 * The suspicion level after `silenceUs` without a heartbeat: -log10 of the probability that a gap is longer than that.
 */
export const phi = ({ meanUs, deviationUs }: GapDistribution, silenceUs: number): number => {
  const z = (silenceUs - meanUs) / deviationUs
  return -(z >= 0 ? logTail(z) : Math.log(1 - Math.exp(logTail(-z)))) / Math.LN10
}

/**
 * The length of silence at which phi reaches `threshold`, found by bisection. `threshold` must be at most 80, because
 * the search ends 20 deviations above the mean, where phi is about 88.
 */
export const silenceUsAtPhi = (gaps: GapDistribution, threshold: number): number => {
  let [lowUs, highUs] = [0, Math.ceil(gaps.meanUs + 20 * gaps.deviationUs)]
  while (highUs - lowUs > 1) {
    const middleUs = Math.floor((lowUs + highUs) / 2)
    if (phi(gaps, middleUs) < threshold) lowUs = middleUs
    else highUs = middleUs
  }
  return highUs
}

/** The critical value for a two-sided 95 % interval: the 97.5th percentile of the standard normal distribution. */
const Z_95 = 1.959963984540054

/**
 * The 95 % Wilson score interval for a proportion of `hits` in `trials`. Unlike the normal approximation, it stays
 * between 0 and 1 and is accurate near both ends. Wilson, "Probable inference, the law of succession, and statistical
 * inference", JASA 22(158), 1927.
 */
export const wilsonInterval = (hits: number, trials: number): readonly [number, number] => {
  if (trials === 0) return [0, 1]
  const proportion = hits / trials
  const z2 = Z_95 * Z_95
  const centre = (proportion + z2 / (2 * trials)) / (1 + z2 / trials)
  const halfWidth =
    (Z_95 * Math.sqrt((proportion * (1 - proportion)) / trials + z2 / (4 * trials * trials))) / (1 + z2 / trials)
  // The bounds 0 and 1 are set exactly, because rounding errors would just miss them.
  return [hits === 0 ? 0 : centre - halfWidth, hits === trials ? 1 : centre + halfWidth]
}

import type { FindingName } from '../../check/finding.ts'
import { formatCount } from '../../kernel/plural.ts'
import type { Claim, Lab, RunRecipe } from '../definition/lab.ts'
import { countRequestOrders } from '../explore/explore.ts'
import { searchRequestsOf, searchStartUs } from '../explore/requests.ts'
import { printMeasureSelector } from '../language/measure-selector.ts'
import { conditionHolds, findingNamesIn } from '../run/condition-holds.ts'
import { explainUnmetCondition } from '../run/explain-condition.ts'
import { computeStatistic, measuredValues, statisticOf } from '../run/measure.ts'
import { runLab } from '../run/run-lab.ts'
import { wilsonInterval } from '../run/wilson-interval.ts'

/**
 * The result of checking a claim (a lesson's statement about its lab) by simulation, for one variant: one of the
 * combinations of settings that the claim covers.
 */
export interface ClaimVariantResult {
  /** The settings that distinguish this variant of the claim, such as `policy=CP`; empty if it is the only one. */
  readonly label: string
  readonly holds: boolean
  /** The number of runs: one per seed or, if the claim tries every order of the requests, one per order. */
  readonly runCount: number
  /** The number of runs in which the claim's `expect` condition held. */
  readonly matchingRunCount: number
  /** `matchingRunCount` divided by `runCount`. */
  readonly proportion: number
  /**
   * The 95 % confidence interval of `proportion` (Wilson 1927). If every order of the requests was tried, there is no
   * sampling error, and both ends equal `proportion`.
   */
  readonly confidenceInterval: readonly [number, number]
  /**
   * The metric that the claim measures, over all runs. A sum or count is averaged per run. Any other statistic, such as
   * median latency, is taken over the samples of all runs together. Null if nothing was measured.
   */
  readonly value: number | null
  /** What the runs showed, in words: `it held in 19 of 20 runs, not for seed 7: …`. */
  readonly description: string
}

/**
 * The result of verifying a lesson's statement by simulation. The claim `holds` if it does in all its `variants`, the
 * combinations of settings that it covers.
 */
export interface ClaimResult {
  readonly id: string
  readonly holds: boolean
  readonly variants: readonly ClaimVariantResult[]
  /** One sentence: what was claimed, and what was found. */
  readonly sentence: string
}

/** What running one variant of a claim with each of its seeds has shown. */
interface SeedResults {
  /** The number of runs in which the claim's `expect` condition held. */
  matchingRunCount: number
  firstMatchingSeed: number | null
  /** The first run in which the claim's `expect` condition did not hold, and why. */
  firstMismatch: { readonly seed: number; readonly why: string } | null
  /** The data for the claim's metric: one total per run for a sum or count, and otherwise every sample of every run. */
  readonly values: number[]
}

const runSeeds = (lab: Lab, claim: Claim, run: RunRecipe): SeedResults => {
  const results: SeedResults = { matchingRunCount: 0, values: [], firstMismatch: null, firstMatchingSeed: null }
  const { expect, measure } = claim
  const findings = expect === null ? [] : findingNamesIn(expect)
  for (let seed = run.seed; seed < run.seed + claim.seedCount; seed++) {
    const result = runLab(lab, { ...run, seed }, { findings, incrementalChecks: false })
    if (expect !== null && conditionHolds(expect, result)) {
      results.matchingRunCount++
      results.firstMatchingSeed ??= seed
    } else if (expect !== null) results.firstMismatch ??= { seed, why: explainUnmetCondition(expect, result) }
    if (measure === null) continue
    const values = measuredValues(measure, result.history, result.counters, result)
    // Per-run totals are averaged over the runs, whereas samples such as latencies are pooled.
    if (statisticOf(measure) === 'sum' || statisticOf(measure) === 'count') {
      results.values.push(computeStatistic(values, statisticOf(measure)) ?? 0)
    } else for (const value of values) results.values.push(value)
  }
  return results
}

const hasExpectedFrequency = (claim: Claim, matchingRunCount: number): boolean => {
  const { expectedFrequency, seedCount } = claim
  if (claim.expect === null) return true
  if (expectedFrequency === 'always') return matchingRunCount === seedCount
  if (expectedFrequency === 'never') return matchingRunCount === 0
  if (expectedFrequency === 'sometimes') return matchingRunCount > 0 && matchingRunCount < seedCount
  return matchingRunCount / seedCount >= expectedFrequency[0] && matchingRunCount / seedCount <= expectedFrequency[1]
}

const measuredValue = (claim: Claim, values: readonly number[]): number | null => {
  if (claim.measure === null) return null
  const statistic = statisticOf(claim.measure)
  return computeStatistic(values, statistic === 'sum' || statistic === 'count' ? 'mean' : statistic)
}

const valueHolds = (claim: Claim, value: number | null): boolean =>
  (claim.atLeast === null || (value !== null && value >= claim.atLeast)) &&
  (claim.atMost === null || (value !== null && value <= claim.atMost)) &&
  (claim.measure === null || value !== null)

const describeResults = (claim: Claim, results: SeedResults, value: number | null): string => {
  const parts: string[] = []
  if (claim.expect !== null) {
    parts.push(`it held in ${results.matchingRunCount} of ${formatCount(claim.seedCount, 'run')}`)
    if (claim.expectedFrequency !== 'never' && results.firstMismatch !== null)
      parts.push(`not for seed ${results.firstMismatch.seed}: ${results.firstMismatch.why}`)
    if (claim.expectedFrequency === 'never' && results.firstMatchingSeed !== null)
      parts.push(`first for seed ${results.firstMatchingSeed}`)
  }
  if (claim.measure !== null) parts.push(`${printMeasureSelector(claim.measure)} is ${value ?? 'not measured'}`)
  return parts.join(', ')
}

const checkOverAllOrders = (lab: Lab, claim: Claim, run: RunRecipe, finding: FindingName): ClaimVariantResult => {
  const requests = searchRequestsOf(lab, run.commands)
  const orderCounts =
    requests &&
    countRequestOrders({ lab, choice: { ...run, commands: [] }, atUs: searchStartUs(lab), finding, requests })
  const { orders: seedCount, showing: matchingRunCount } = orderCounts ?? { orders: 1, showing: 0 }
  const proportion = matchingRunCount / seedCount
  const holds = orderCounts !== null && hasExpectedFrequency({ ...claim, seedCount }, matchingRunCount)
  const description =
    orderCounts === null
      ? 'orders can only be counted for a few requests without times'
      : `it held in ${matchingRunCount} of ${formatCount(seedCount, 'order')}`
  return {
    label: run.label,
    holds,
    runCount: seedCount,
    matchingRunCount,
    proportion,
    confidenceInterval: [proportion, proportion],
    value: null,
    description,
  }
}

const checkVariant = (lab: Lab, claim: Claim, run: RunRecipe): ClaimVariantResult => {
  if (claim.findingToCount !== null) return checkOverAllOrders(lab, claim, run, claim.findingToCount)
  const results = runSeeds(lab, claim, run)
  const value = measuredValue(claim, results.values)
  return {
    label: run.label,
    holds: hasExpectedFrequency(claim, results.matchingRunCount) && valueHolds(claim, value),
    runCount: claim.seedCount,
    matchingRunCount: results.matchingRunCount,
    proportion: results.matchingRunCount / claim.seedCount,
    confidenceInterval: wilsonInterval(results.matchingRunCount, claim.seedCount),
    value,
    description: describeResults(claim, results, value),
  }
}

const describeExpectation = ({ expect, expectedFrequency, atLeast, atMost }: Claim): string => {
  const frequency =
    typeof expectedFrequency === 'string'
      ? expectedFrequency
      : `in ${expectedFrequency[0] * 100} to ${expectedFrequency[1] * 100} % of the runs`
  return [
    ...(expect === null ? [] : [frequency]),
    ...(atLeast === null ? [] : [`at least ${atLeast}`]),
    ...(atMost === null ? [] : [`at most ${atMost}`]),
  ].join(', ')
}

/**
 * Verifies a claim, a statement that a lesson makes about its lab, by simulation. The claim must hold in every variant,
 * that is, with every combination of settings that it lists.
 */
export const checkClaim = (lab: Lab, claim: Claim): ClaimResult => {
  const variants = claim.variants.map(run => checkVariant(lab, claim, run))
  const reported = variants.find(variant => !variant.holds) ?? variants[0]
  const label = reported === undefined || reported.label === '' ? '' : ` (${reported.label})`
  const holds = variants.every(variant => variant.holds)
  const verdict = holds ? 'holds' : 'does not hold'
  return {
    id: claim.id,
    holds,
    variants,
    sentence: `the claim ${claim.id}${label} ${verdict}: expected ${describeExpectation(claim) || 'a number'}, and ${reported?.description ?? ''}.`,
  }
}

/**
 * The statistics that a lesson's text can quote from the simulation that verified one of its claims:
 *
 * - `value`: the metric that the claim measures.
 * - `seeds`: the number of runs.
 * - `hits` and `percent`: the number and the percentage of runs in which the claim's `expect` condition held.
 * - `low` and `high`: the 95 % confidence interval of `percent`.
 */
export type ClaimStatistic = 'value' | 'hits' | 'seeds' | 'percent' | 'low' | 'high'

/**
 * Reads one statistic from the result of verifying a claim, for a lesson to quote. `label`, such as `policy=CP`,
 * selects a variant of the claim (default: the first). Null if there is no such variant, or if `value` was not
 * measured.
 */
export const claimStatistic = (result: ClaimResult, statistic: ClaimStatistic, label?: string): number | null => {
  const variant =
    label === undefined ? result.variants[0] : result.variants.find(candidate => candidate.label === label)
  if (variant === undefined) return null
  switch (statistic) {
    case 'value':
      return variant.value
    case 'hits':
      return variant.matchingRunCount
    case 'seeds':
      return variant.runCount
    case 'percent':
      return variant.proportion * 100
    case 'low':
      return variant.confidenceInterval[0] * 100
    case 'high':
      return variant.confidenceInterval[1] * 100
  }
}

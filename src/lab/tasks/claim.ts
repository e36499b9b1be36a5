import type { FindingName } from '../../check/finding.ts'
import { formatCount } from '../../kernel/plural.ts'
import type { Claim, Lab, LabRun } from '../definition/lab.ts'
import { countRequestOrders } from '../explore/explore.ts'
import { searchRequestsOf, searchStartUs } from '../explore/requests.ts'
import { printMeasureSelector } from '../language/measure-selector.ts'
import { conditionHolds, findingNamesIn } from '../run/condition-holds.ts'
import { explainUnmetCondition } from '../run/explain-condition.ts'
import { computeStatistic, measuredValues, statisticOf } from '../run/measure.ts'
import { runLab } from '../run/run-lab.ts'
import { wilsonInterval } from '../run/wilson-interval.ts'

/** The result of one variant of a claim (one of `Claim.runs`), over all its seeds. */
export interface VariantResult {
  /** A label such as `policy=CP`; empty if the claim has only one variant. */
  readonly label: string
  readonly holds: boolean
  /** The number of runs: one per seed or, for a claim with `orders`, one per interleaving of the requests. */
  readonly seeds: number
  /** The number of runs in which the expectation held. */
  readonly hits: number
  /** `hits` as a fraction of `seeds`. */
  readonly share: number
  /**
   * The 95 % confidence interval of `share` (Wilson 1927). For a claim with `orders` the share is exact, and both ends
   * equal it.
   */
  readonly interval: readonly [number, number]
  /**
   * The claim's measure over all runs: the mean per run of a sum or count, or any other statistic over the pooled
   * samples. Null if nothing was measured.
   */
  readonly value: number | null
  /**
   * A description of the result. Where there is one, it names the first seed for which the expectation failed or, for a
   * `never` claim, held.
   */
  readonly found: string
}

/** The result of `checkClaim`. The claim `holds` if all its variants do. */
export interface ClaimResult {
  readonly id: string
  readonly holds: boolean
  readonly variants: readonly VariantResult[]
  /** One sentence: what was claimed, and what was found. */
  readonly sentence: string
}

/** The raw results of one variant's runs. */
interface SeedResults {
  /** The number of runs in which the expectation held. */
  hits: number
  /** The seed of the first run in which the expectation held. */
  hitSeed: number | null
  /** The first run in which the expectation did not hold. */
  miss: { readonly seed: number; readonly why: string } | null
  /** The measured values. */
  readonly values: number[]
}

const runSeeds = (lab: Lab, claim: Claim, run: LabRun): SeedResults => {
  const results: SeedResults = { hits: 0, values: [], miss: null, hitSeed: null }
  const { expect, measure } = claim
  const findings = expect === null ? [] : findingNamesIn(expect)
  for (let seed = run.seed; seed < run.seed + claim.seeds; seed++) {
    const result = runLab(lab, { ...run, seed }, { findings, judging: false })
    if (expect !== null && conditionHolds(expect, result)) {
      results.hits++
      results.hitSeed ??= seed
    } else if (expect !== null) results.miss ??= { seed, why: explainUnmetCondition(expect, result) }
    if (measure === null) continue
    const values = measuredValues(measure, result.history, result.counters, result)
    // Per-run totals are averaged over the runs, whereas samples such as latencies are pooled.
    if (statisticOf(measure) === 'sum' || statisticOf(measure) === 'count') {
      results.values.push(computeStatistic(values, statisticOf(measure)) ?? 0)
    } else for (const value of values) results.values.push(value)
  }
  return results
}

const shareHolds = (claim: Claim, hits: number): boolean => {
  const { share, seeds } = claim
  if (claim.expect === null) return true
  if (share === 'always') return hits === seeds
  if (share === 'never') return hits === 0
  if (share === 'sometimes') return hits > 0 && hits < seeds
  return hits / seeds >= share[0] && hits / seeds <= share[1]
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
    parts.push(`it held in ${results.hits} of ${formatCount(claim.seeds, 'run')}`)
    if (claim.share !== 'never' && results.miss !== null)
      parts.push(`not for seed ${results.miss.seed}: ${results.miss.why}`)
    if (claim.share === 'never' && results.hitSeed !== null) parts.push(`first for seed ${results.hitSeed}`)
  }
  if (claim.measure !== null) parts.push(`${printMeasureSelector(claim.measure)} is ${value ?? 'not measured'}`)
  return parts.join(', ')
}

const checkOverAllOrders = (lab: Lab, claim: Claim, run: LabRun, finding: FindingName): VariantResult => {
  const requests = searchRequestsOf(lab, run.commands)
  const orderCounts =
    requests &&
    countRequestOrders({ lab, choice: { ...run, commands: [] }, atUs: searchStartUs(lab), finding, requests })
  const { orders: seeds, showing: hits } = orderCounts ?? { orders: 1, showing: 0 }
  const share = hits / seeds
  const holds = orderCounts !== null && shareHolds({ ...claim, seeds }, hits)
  const found =
    orderCounts === null
      ? 'orders can only be counted for a few requests without times'
      : `it held in ${hits} of ${formatCount(seeds, 'order')}`
  return { label: run.label, holds, seeds, hits, share, interval: [share, share], value: null, found }
}

const checkVariant = (lab: Lab, claim: Claim, run: LabRun): VariantResult => {
  if (claim.orders !== null) return checkOverAllOrders(lab, claim, run, claim.orders)
  const results = runSeeds(lab, claim, run)
  const value = measuredValue(claim, results.values)
  return {
    label: run.label,
    holds: shareHolds(claim, results.hits) && valueHolds(claim, value),
    seeds: claim.seeds,
    hits: results.hits,
    share: results.hits / claim.seeds,
    interval: wilsonInterval(results.hits, claim.seeds),
    value,
    found: describeResults(claim, results, value),
  }
}

const describeExpectation = ({ expect, share, atLeast, atMost }: Claim): string => {
  const frequency = typeof share === 'string' ? share : `in ${share[0] * 100} to ${share[1] * 100} % of the runs`
  return [
    ...(expect === null ? [] : [frequency]),
    ...(atLeast === null ? [] : [`at least ${atLeast}`]),
    ...(atMost === null ? [] : [`at most ${atMost}`]),
  ].join(', ')
}

/** Performs all of a claim's runs. The claim holds if all its variants do. */
export const checkClaim = (lab: Lab, claim: Claim): ClaimResult => {
  const variants = claim.runs.map(run => checkVariant(lab, claim, run))
  const reported = variants.find(variant => !variant.holds) ?? variants[0]
  const label = reported === undefined || reported.label === '' ? '' : ` (${reported.label})`
  const holds = variants.every(variant => variant.holds)
  const verdict = holds ? 'holds' : 'does not hold'
  return {
    id: claim.id,
    holds,
    variants,
    sentence: `the claim ${claim.id}${label} ${verdict}: expected ${describeExpectation(claim) || 'a number'}, and ${reported?.found ?? ''}.`,
  }
}

/**
 * The figures of a claim that prose may quote. `value`, `hits` and `seeds` are as in `VariantResult`. `percent` is the
 * share of runs in which the expectation held, and `low` and `high` bound its 95 % confidence interval.
 */
export type ClaimFigure = 'value' | 'hits' | 'seeds' | 'percent' | 'low' | 'high'

/**
 * A figure of a claim's first variant, or of the one with this label. `percent`, `low` and `high` are in percent. Null
 * if there is no such variant, or if `value` was not measured.
 */
export const claimFigure = (result: ClaimResult, figure: ClaimFigure, label?: string): number | null => {
  const variant =
    label === undefined ? result.variants[0] : result.variants.find(candidate => candidate.label === label)
  if (variant === undefined) return null
  switch (figure) {
    case 'value':
      return variant.value
    case 'hits':
      return variant.hits
    case 'seeds':
      return variant.seeds
    case 'percent':
      return variant.share * 100
    case 'low':
      return variant.interval[0] * 100
    case 'high':
      return variant.interval[1] * 100
  }
}

import { detectors } from '../../check/phenomena/detectors.ts'
import type { PhenomenonName } from '../../check/phenomenon.ts'
import type { Verdict } from '../../check/verdict.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Lab } from '../definition/lab.ts'
import { checkHistory } from '../run/history-check.ts'
import { runLab } from '../run/run-lab.ts'
import type { RunChoice } from '../run/run-state.ts'
import { wilsonInterval } from '../run/wilson-interval.ts'
import { addHistograms, countMs, type Histogram, newHistogram, percentileMs } from '../staleness/histogram.ts'
import { BREAKS_PROMISE } from './broken-promises.ts'

/** A run that is to be made many times, each time with the next seed. */
export interface ManyRuns {
  readonly lab: Lab
  readonly choice: RunChoice & { readonly seed: number }
  readonly count: number
}

/** In how many runs something was seen, and the lowest seed that shows it. */
interface Tally {
  readonly runs: number
  readonly seed: number
}

type Tallies<Name extends string> = { [name in Name]?: Tally }

const addTo = <Name extends string>(tallies: Tallies<Name>, name: Name, more: Tally): void => {
  const { runs, seed } = tallies[name] ?? { ...more, runs: 0 }
  tallies[name] = { runs: runs + more.runs, seed: Math.min(seed, more.seed) }
}

const addTallies = <Name extends string>(a: Tallies<Name>, b: Tallies<Name>): Tallies<Name> => {
  const sum = { ...a }
  for (const name in b) addTo(sum, name, b[name] as Tally)
  return sum
}

/** What came of some runs that differ in nothing but their seeds. */
export interface LabRuns {
  readonly count: number
  readonly findings: Readonly<Tallies<PhenomenonName>>
  /** The answers of the linearizability checker; none if the lab does not ask it. */
  readonly verdicts: Readonly<Tallies<Verdict['answer']>>
  /** Commands that were not carried out: in how many runs, and why in one of them. */
  readonly skipped: { readonly [command: string]: { readonly runs: number; readonly why: string } }
  /** How long clients waited for their successful reads, and for all else that succeeded. */
  readonly readMs: Histogram
  readonly writeMs: Histogram
}

type Skipped = { [command: string]: LabRuns['skipped'][string] }

/** Of several reasons the first by the alphabet is kept, so that it does not matter which run was made first. */
const countSkipped = (skipped: Skipped, command: string, { runs, why }: Skipped[string]): void => {
  const known = skipped[command] ?? { runs: 0, why }
  skipped[command] = { runs: known.runs + runs, why: known.why < why ? known.why : why }
}

/** A history that takes the checker more steps stays undecided. */
const STEPS_PER_RUN = 20_000

/** Makes the runs from `first` on: the run number 0 has the seed of `choice`, and each further run the next one. */
export const makeRuns = (lab: Lab, choice: ManyRuns['choice'], first: number, count: number): LabRuns => {
  const findings: Tallies<PhenomenonName> = {}
  const verdicts: Tallies<Verdict['answer']> = {}
  const skipped: Skipped = {}
  const readMs = newHistogram()
  const writeMs = newHistogram()
  for (let seed = choice.seed + first; seed < choice.seed + first + count; seed++) {
    const { phenomena, history, log } = runLab(lab, { ...choice, seed }, { judging: false })
    const thisRun = { runs: 1, seed }
    for (const name of new Set(phenomena.map(one => one.name))) addTo(findings, name, thisRun)
    if (lab.verdicts.includes('linearizable'))
      addTo(verdicts, checkHistory('linearizable', history, lab, STEPS_PER_RUN, false).answer, thisRun)
    const reasons = new Map(log.flatMap(({ text, why }) => (why === null ? [] : [[text, why] as const])))
    for (const [text, why] of reasons) countSkipped(skipped, text, { runs: 1, why })
    for (const op of history)
      if (op.outcome === 'ok' && op.returnedUs !== null)
        countMs(isRead(op) ? readMs : writeMs, (op.returnedUs - op.invokedUs) / 1000)
  }
  return { count, findings, verdicts, skipped, readMs, writeMs }
}

/** What came of both. */
export const addRuns = (a: LabRuns, b: LabRuns): LabRuns => {
  const skipped = { ...a.skipped }
  for (const [command, more] of Object.entries(b.skipped)) countSkipped(skipped, command, more)
  return {
    count: a.count + b.count,
    findings: addTallies(a.findings, b.findings),
    verdicts: addTallies(a.verdicts, b.verdicts),
    skipped,
    readMs: addHistograms(a.readMs, b.readMs),
    writeMs: addHistograms(a.writeMs, b.writeMs),
  }
}

/** The share of runs that show something, with its 95 % interval. */
export interface Share {
  readonly runs: number
  readonly p: number
  readonly lo: number
  readonly hi: number
  /** The first seed whose run shows it; null where none does. */
  readonly seed: number | null
}

const shareOf = (tally: Tally | undefined, count: number): Share => {
  const { runs, seed } = tally ?? { runs: 0, seed: null }
  const [lo, hi] = wilsonInterval(runs, count)
  return { runs, p: runs / count, lo, hi, seed }
}

export interface FindingShare extends Share {
  readonly finding: PhenomenonName
  readonly breaksPromise: boolean
}

/** Every finding there is, also those that no run showed. */
export const findingShares = ({ count, findings }: LabRuns): readonly FindingShare[] =>
  detectors.map(({ name }) => ({
    finding: name,
    ...shareOf(findings[name], count),
    breaksPromise: BREAKS_PROMISE[name],
  }))

export interface ViolationShare extends Share {
  /** Runs that the checker could not decide. They do not count as violations. */
  readonly undecided: number
}

/** The runs that are not linearizable; null if the lab does not ask for that verdict. */
export const notLinearizable = ({ count, verdicts }: LabRuns): ViolationShare | null =>
  Object.keys(verdicts).length === 0
    ? null
    : { ...shareOf(verdicts.violated, count), undecided: verdicts.unknown?.runs ?? 0 }

/** The time within which so many of the requests were answered, in ms. */
export interface Latency {
  readonly p50: number
  readonly p90: number
  readonly p99: number
  readonly p999: number
}

/** Null where nothing was answered. */
export const latencyOf = (histogram: Histogram): Latency | null => {
  if (histogram.every(count => count === 0)) return null
  const [p50 = 0, p90 = 0, p99 = 0, p999 = 0] = [0.5, 0.9, 0.99, 0.999].map(share => percentileMs(histogram, share))
  return { p50, p90, p99, p999 }
}

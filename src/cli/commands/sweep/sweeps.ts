import { publishedStore } from '../../../lab/staleness/published-latencies.ts'
import { stalenessReport } from '../../../lab/staleness/trials.ts'
import { findingShares, latencyOf, notLinearizable } from '../../../lab/sweep/lab-runs.ts'
import { sweepRuns, sweepTrials } from '../../../tutor/all-cores.ts'
import { chosenRun, type RunArguments } from '../../chosen-run.ts'
import type { Context } from '../../context.ts'
import type { Io } from '../../io.ts'
import { isRunCode } from '../../names.ts'
import { statusLine } from '../../status-line.ts'
import { UsageError } from '../../usage-error.ts'
import { requireActivity } from './require-activity.ts'
import {
  progressBar,
  type RunsReport,
  runsCsv,
  runsText,
  type StoreChoice,
  stalenessCsv,
  stalenessText,
} from './sweep-text.ts'

/** A report in every format; undefined if ctrl+c came before the first result. */
type Printed = Record<'text' | 'json' | 'csv', string> | undefined

/** The last result of a sweep, or the latest one at ctrl+c. Meanwhile a bar grows on the terminal. */
const lastOf = async <Result extends { readonly count: number }>(
  sweep: (stop: AbortSignal) => AsyncIterable<Result>,
  trials: number,
  io: Io,
): Promise<Result | undefined> => {
  const stop = new AbortController()
  const release = io.onInterrupt(() => stop.abort())
  const show = statusLine(io.stderr)
  try {
    let last: Result | undefined
    show(progressBar(0, trials, io.unicode))
    for await (const result of sweep(stop.signal)) {
      last = result
      show(progressBar(result.count, trials, io.unicode))
      if (stop.signal.aborted) break
    }
    return last
  } finally {
    show('')
    release()
  }
}

export const sweepStaleness = async (choice: StoreChoice, seed: number, trials: number, io: Io): Promise<Printed> => {
  const store = publishedStore(choice.latency, choice.n, choice.r, choice.w)
  const last = await lastOf(stop => sweepTrials(store, { seed, count: trials }, stop), trials, io)
  if (last === undefined) return undefined
  const report = stalenessReport(last)
  return {
    text: stalenessText(report, choice, io.unicode),
    json: `${JSON.stringify(report)}\n`,
    csv: stalenessCsv(report),
  }
}

export const sweepLab = async (args: RunArguments, trials: number, context: Context): Promise<Printed> => {
  const { lab, seed, settings, commands, endUs } = await chosenRun(args, context)
  if (!Number.isSafeInteger(seed + (trials - 1)))
    throw new UsageError('the last run would need too large a seed; give a smaller --seed')
  const choice = { seed, settings, commands, untilUs: endUs }
  if (!isRunCode(args.what)) requireActivity(lab, choice)
  const last = await lastOf(stop => sweepRuns({ lab, choice, count: trials }, stop), trials, context)
  if (last === undefined) return undefined
  const report: RunsReport = {
    lab: lab.id,
    seed,
    trials: last.count,
    findings: findingShares(last),
    readMs: latencyOf(last.readMs),
    writeMs: latencyOf(last.writeMs),
    skipped: Object.entries(last.skipped)
      .map(([command, { runs, why }]) => ({ command, runs, why }))
      .sort((a, b) => (a.command < b.command ? -1 : 1)),
    notLinearizable: notLinearizable(last),
  }
  return { text: runsText(report, context.unicode), json: `${JSON.stringify(report)}\n`, csv: runsCsv(report) }
}

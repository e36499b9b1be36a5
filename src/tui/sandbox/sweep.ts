import type { Session } from '../../lab/session/session.ts'
import { FINDINGS_IN_GENERAL } from '../../lab/story/usual-sentences.ts'
import { findingShares, type LabRuns, latencyOf, type ManyRuns } from '../../lab/sweep/lab-runs.ts'
import { type Line, line } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import { type Bar, type BarsView, drawBars, quantity } from '../stage/bars.ts'
import type { Theme } from '../theme.ts'

/** A sweep on the stage. */
export interface Sweep {
  readonly kind: 'sweep'
  readonly task: ManyRuns
  /** What came of the runs so far; null before the first ones are made. */
  readonly runs: LabRuns | null
}

const RUNS = 1000

/** The run of this session a thousand times, with everything that was done to it. It ends where the lab says, or at the cursor where that is later. */
export const sweepOf = ({ lab, seed, initialSettings: settings, commands, nowUs }: Session): Sweep => ({
  kind: 'sweep',
  task: { lab, choice: { seed, settings, commands, untilUs: Math.max(nowUs, lab.untilUs) }, count: RUNS },
  runs: null,
})

const percent = (share: number): number => Math.round(share * 100)

const findingBars = (runs: LabRuns): readonly Bar[] =>
  findingShares(runs)
    .filter(found => found.runs > 0)
    .map(({ finding, p, lo, hi }) => ({
      say: FINDINGS_IN_GENERAL[finding],
      value: p,
      shown: `${percent(lo)} to ${percent(hi)} %`,
    }))

const latencyBars = ({ readMs, writeMs }: LabRuns): readonly Bar[] =>
  Object.entries({ reads: latencyOf(readMs), writes: latencyOf(writeMs) }).flatMap(([name, latency]) =>
    latency === null
      ? []
      : [
          { say: `half of the ${name}`, value: latency.p50, shown: quantity(latency.p50, 'ms') },
          { say: `99 % of the ${name}`, value: latency.p99, shown: quantity(latency.p99, 'ms') },
        ],
  )

const NOTHING: Bar = { say: 'no finding so far', value: 0, shown: '' }

/** Rows that a bar takes, with its words. */
const ROWS_A_BAR = 2

/** How many runs show each finding, with what can be said of all runs there are, and how long requests took. Both grow while runs are made. */
export const drawSweep = ({ task, runs }: Sweep, { rows, stageColumns }: Layout, theme: Theme): readonly Line[] => {
  const done = runs?.count ?? 0
  const found = runs === null ? [] : findingBars(runs)
  const shares = found.length === 0 && done > 0 ? [NOTHING] : found.slice(0, Math.floor((rows - 1) / ROWS_A_BAR))
  const latencies = runs === null ? [] : latencyBars(runs)
  // Read out loud, only the result counts.
  if (theme.isRead)
    return done < task.count ? [] : [...shares, ...latencies].map(({ say, shown }) => line(`${say}: ${shown}`))
  const views: readonly BarsView[] = [
    { title: 'how many runs show it', bars: shares, most: 1 },
    ...(latencies.length === 0 ? [] : [{ title: 'how long requests took', bars: latencies }]),
  ]
  const progress = `${done.toLocaleString('en-US')} of ${task.count.toLocaleString('en-US')} runs`
  return drawBars(views, progress, stageColumns, rows, theme)
}

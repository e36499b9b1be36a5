import type { ExerciseRecording, ReplayStep } from '../run/recording.ts'

/** A row of a run's summary, the short form of its story. `line` is the line of the solution that the row cites. */
export interface SummaryRow extends Pick<ReplayStep, 'atUs' | 'text' | 'line'> {
  /** An index into the recording's steps. Null if the row only says how much time passes. */
  readonly stepIndex: number | null
}

/** If two rows are at least this far apart, a row between them says how much time went by. */
const LONG_GAP_US = 10e6

const describeGap = (us: number): string => {
  const seconds = Math.round(us / 1e6)
  return seconds < 120 ? `${seconds} s pass` : `${Math.round(seconds / 60)} min pass`
}

/**
 * The short form of an exercise run's story, which `exercise --check --json` prints as `story`. It has a row for each
 * step with a `summaryText`, and for each long gap between them.
 */
export const summaryRowsOf = ({ steps }: Pick<ExerciseRecording, 'steps'>): readonly SummaryRow[] => {
  const rows: SummaryRow[] = []
  for (const [stepIndex, { atUs, summaryText, line }] of steps.entries()) {
    if (summaryText === null) continue
    const sinceUs = rows.at(-1)?.atUs ?? 0
    if (atUs - sinceUs >= LONG_GAP_US)
      rows.push({ atUs: sinceUs, text: describeGap(atUs - sinceUs), line: null, stepIndex: null })
    rows.push({ atUs, text: summaryText, line, stepIndex })
  }
  return rows
}

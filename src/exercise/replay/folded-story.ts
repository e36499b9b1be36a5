import type { ExerciseRecording, ReplayStep } from '../run/recording.ts'

/**
 * A row of the folded story, a short summary of the run. `line` is the solution's source line. `step` is an index into
 * the recording's steps, or null if the row only says how much time passes.
 */
export interface FoldedLine extends Pick<ReplayStep, 'atUs' | 'text' | 'line'> {
  readonly step: number | null
}

/** At least this much time between two lines gets a line of its own, such as `12 s pass`. */
const LONG_GAP_US = 10e6

const describeGap = (us: number): string => {
  const seconds = Math.round(us / 1e6)
  return seconds < 120 ? `${seconds} s pass` : `${Math.round(seconds / 60)} min pass`
}

/**
 * The lines of the folded story, a summary of the run. It replaces repeats with a count, and omits background traffic
 * such as gossip and polling.
 */
export const foldedStoryOf = ({ steps }: Pick<ExerciseRecording, 'steps'>): readonly FoldedLine[] => {
  const lines: FoldedLine[] = []
  for (const [step, { atUs, foldedText, line }] of steps.entries()) {
    if (foldedText === null) continue
    const sinceUs = lines.at(-1)?.atUs ?? 0
    if (atUs - sinceUs >= LONG_GAP_US)
      lines.push({ atUs: sinceUs, text: describeGap(atUs - sinceUs), line: null, step: null })
    lines.push({ atUs, text: foldedText, line, step })
  }
  return lines
}

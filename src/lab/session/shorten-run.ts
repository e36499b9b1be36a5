import type { Finding, FindingName } from '../../check/finding.ts'
import { runToCompletion } from '../../check/interruptible-work.ts'
import type { Lab } from '../definition/lab.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { runLab } from '../run/run-lab.ts'
import type { RunInputs } from '../run/run-state.ts'

/**
 * Whether a finding that is present when a run ends really occurred. A finding that is not `final` may yet be
 * withdrawn: a write that looks lost might turn up if the run went on. The exception is `unacked-but-kept` (an
 * unacknowledged write took effect), whose detector never marks it final during a run.
 */
export const countsAtEndOfRun = ({ name, final }: Finding): boolean => final || name === 'unacked-but-kept'

/** Runs the lab, and returns whether the finding occurs. A finding that may yet be withdrawn does not count. */
export const showsFinding = (lab: Lab, inputs: RunInputs, finding: FindingName): boolean =>
  runLab(lab, inputs, { findings: [finding], incrementalChecks: false }).findings.some(countsAtEndOfRun)

/**
 * Shrinks a run's commands to a set in which every command is needed to produce the finding, and rounds their times. It
 * removes large chunks first and then smaller ones (delta debugging): Zeller and Hildebrandt, "Simplifying and
 * Isolating Failure-Inducing Input", IEEE Transactions on Software Engineering 28(2), 2002. Yields the shortest list so
 * far for every run that it tries, so that the caller can show progress or stop early.
 */
export function* shortenRunStepwise(
  lab: Lab,
  inputs: RunInputs,
  finding: FindingName,
): Generator<readonly ScheduledCommand[], readonly ScheduledCommand[], void> {
  const producesFinding = (commands: readonly ScheduledCommand[]): boolean =>
    showsFinding(lab, { ...inputs, commands }, finding)
  let kept = inputs.commands ?? []
  for (let previousLength = -1; previousLength !== kept.length; ) {
    previousLength = kept.length
    for (let size = Math.ceil(previousLength / 2); size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
      // Tries the last chunk first, because later commands depend on earlier ones, as a `heal` does on a `cut`.
      for (let start = kept.length - size; start > -size; start -= size) {
        const shorter = kept.toSpliced(Math.max(0, start), size + Math.min(0, start))
        if (shorter.length < kept.length && producesFinding(shorter)) kept = shorter
        yield kept
      }
    }
    for (const index of kept.keys()) {
      for (const moved of simplerTimingVariants(kept, index)) {
        yield kept
        if (!producesFinding(moved)) continue
        kept = moved
        break
      }
    }
  }
  return kept
}

/** The commands that are needed to produce the finding: `shortenRunStepwise` without the progress reports. */
export const shortenRun = (lab: Lab, inputs: RunInputs, finding: FindingName): readonly ScheduledCommand[] =>
  runToCompletion(shortenRunStepwise(lab, inputs, finding))

/** The gaps to try between two commands. Those that are easiest to follow on the screen come first. */
const GAPS_MS = [100, 50, 20, 10, 200, 500, 1000]

/**
 * Yields variants of the commands in which the one at `index` has a simpler time:
 *
 * 1. Earlier, one of `GAPS_MS` after the previous command. All later commands move with it.
 * 2. Rounded up to a multiple of 10 ms.
 * 3. Rounded up to a multiple of 1 ms.
 *
 * Yields nothing if the command has no fixed time.
 */
function* simplerTimingVariants(
  commands: readonly ScheduledCommand[],
  index: number,
): Generator<readonly ScheduledCommand[]> {
  const timeOf = (command: ScheduledCommand | undefined): number =>
    command?.when.type === 'at' ? command.when.atUs : Number.NaN
  const [previousUs, currentUs] = [Math.ceil(timeOf(commands[index - 1]) / 10_000) * 10_000, timeOf(commands[index])]
  for (const us of GAPS_MS.map(ms => previousUs + ms * 1000)) {
    if (us < currentUs)
      yield commands.map((command, k) => (k < index ? command : shiftCommand(command, us - currentUs)))
  }
  for (const unitUs of [10_000, 1000]) {
    const us = Math.ceil(currentUs / unitUs) * unitUs
    if (us >= currentUs) yield commands.with(index, shiftCommand(commands[index] as ScheduledCommand, us - currentUs))
  }
}

const shiftCommand = (command: ScheduledCommand, byUs: number): ScheduledCommand =>
  command.when.type === 'at' ? { ...command, when: { type: 'at', atUs: command.when.atUs + byUs } } : command

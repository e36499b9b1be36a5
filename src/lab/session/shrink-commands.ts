import type { Finding, FindingName } from '../../check/finding.ts'
import { runToCompletion } from '../../check/interruptible-work.ts'
import type { Lab } from '../definition/lab.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { runLab } from '../run/run-lab.ts'
import type { RunInputs } from '../run/run-state.ts'

/**
 * Whether a finding can be trusted once its run has ended. A finding that is not `final` is only tentative: a write
 * that looks lost might turn up if the run went on.
 *
 * `unacked-but-kept` is always accepted. It is still tentative at the end only if the run ends during or soon after
 * a fault, and the write has taken effect in any case.
 */
export const isConfirmedAtEndOfRun = ({ name, final }: Finding): boolean => final || name === 'unacked-but-kept'

/**
 * Runs the lab, and returns whether the finding occurs. A tentative finding does not count, such as a write that looks
 * lost but might still turn up.
 */
export const showsFinding = (lab: Lab, inputs: RunInputs, finding: FindingName): boolean =>
  runLab(lab, inputs, { findings: [finding], incrementalChecks: false }).findings.some(isConfirmedAtEndOfRun)

/**
 * Shrinks a run's commands until each remaining one is needed to produce the finding, and simplifies their times. It
 * yields the shortest list so far once per trial run, so that the caller can show progress or stop early.
 *
 * Large chunks of commands are removed first, and then smaller ones. This is delta debugging: Zeller and Hildebrandt,
 * "Simplifying and Isolating Failure-Inducing Input", IEEE Transactions on Software Engineering 28(2), 2002.
 */
export function* shrinkCommandsStepwise(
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

/** Shrinks a run's commands to those that are needed to produce the finding, without reporting progress. */
export const shrinkCommands = (lab: Lab, inputs: RunInputs, finding: FindingName): readonly ScheduledCommand[] =>
  runToCompletion(shrinkCommandsStepwise(lab, inputs, finding))

/**
 * The gaps after the previous command to which a longer gap may be shortened. The first that still produces the finding
 * is kept, so the gaps that are easiest to watch come first.
 */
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

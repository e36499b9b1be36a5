import type { FindingName } from '../../check/finding.ts'
import type { Lab } from '../definition/lab.ts'
import type { ScheduledCommand } from '../language/command.ts'
import type { RunInputs } from '../run/run-state.ts'
import { shortenRunStepwise, showsFinding } from '../session/shorten-run.ts'
import type { RequestCommand } from './requests.ts'

/**
 * How many seeds are tried to make the simulator reproduce an anomaly. The seed decides latencies and timeouts, and so
 * the order of events.
 */
export const MAX_SEED_ATTEMPTS = 300

/** The gaps to try between consecutive requests. Each attempt uses the next gap in this list for all its requests. */
const REQUEST_GAPS_MS = [10, 100, 0, 1000]

type SearchTarget = { readonly lab: Lab; readonly choice: RunInputs; readonly finding: FindingName }

/**
 * A time by which the cluster has safely settled: the time of the last timed command, plus twice the lab's
 * `settlingUs`.
 */
const settledUs = (lab: Lab, commands: readonly ScheduledCommand[] = []): number =>
  commands.reduce((last, { when }) => (when.type === 'at' ? Math.max(last, when.atUs) : last), 0) + 2 * lab.settlingUs

/**
 * Appends a command with which each client of the given request reads that request's key. The read comes after earlier
 * requests have timed out and the cluster has settled. The simulator runs the checkers only after events, so in an idle
 * cluster it takes a request to reveal a lost write.
 */
export const withLateRead = (
  lab: Lab,
  commands: readonly ScheduledCommand[],
  { clients, key }: RequestCommand,
): readonly ScheduledCommand[] => [
  ...commands,
  {
    do: { verb: 'request', kind: 'read', clients, key },
    when: { type: 'at', atUs: settledUs(lab, commands) + lab.deadlineUs },
  },
]

/**
 * Removes the commands that a run does not need to show the finding. Returns null if it does not show it. The run ends
 * at the lab's usual time, or later if the finding needs the cluster to settle first. It yields now and then, so that
 * the caller can pause.
 */
export function* shortenIfReproduced(
  lab: Lab,
  choice: RunInputs,
  finding: FindingName,
): Generator<void, RunInputs | null, void> {
  const run = { ...choice, untilUs: Math.max(lab.untilUs, settledUs(lab, choice.commands)) }
  if (!showsFinding(lab, run, finding)) return null
  const work = shortenRunStepwise(lab, run, finding)
  for (let next = work.next(); ; next = work.next()) {
    if (next.done) {
      const short = { ...run, commands: next.value, untilUs: lab.untilUs }
      return showsFinding(lab, short, finding) ? short : { ...run, commands: next.value }
    }
    yield
  }
}

/** Tries seeds until the checkers report the target's finding, and returns that run, shortened. */
function* searchSeeds(
  { lab, choice, finding }: SearchTarget,
  commandsOf: (attempt: number) => readonly ScheduledCommand[],
): Generator<void, RunInputs | null, void> {
  const firstSeed = choice.seed ?? lab.seed
  for (let attempt = 0; attempt < MAX_SEED_ATTEMPTS; attempt++) {
    const commands = commandsOf(attempt)
    const run = { ...choice, seed: firstSeed + attempt, commands }
    yield
    // Stop once the cluster has settled, because full runs of some labs are slow and little happens at their end.
    if (!showsFinding(lab, { ...run, untilUs: settledUs(lab, commands) }, finding)) continue
    const found = yield* shortenIfReproduced(lab, run, finding)
    if (found !== null) return found
  }
  return null
}

/**
 * Looks for a run that produces the finding without held messages or injected faults. Each attempt adds `requests` to
 * the target's commands, starting at `target.atUs`, and uses another seed and another gap between the requests. Returns
 * the first such run, shortened, or null.
 */
export const findRunWithoutInterference = (
  target: SearchTarget & { readonly atUs: number },
  requests: readonly RequestCommand[],
): Generator<void, RunInputs | null, void> =>
  searchSeeds(target, attempt => {
    const gapUs = (REQUEST_GAPS_MS[attempt % REQUEST_GAPS_MS.length] as number) * 1000
    const scheduled = requests.map(
      (request, index): ScheduledCommand => ({ do: request, when: { type: 'at', atUs: target.atUs + index * gapUs } }),
    )
    return [...(target.choice.commands ?? []), ...scheduled]
  })

const holdsBack = ({ do: command }: ScheduledCommand): boolean =>
  command.verb === 'message' && ['hold', 'release', 'deliver'].includes(command.do)

/**
 * Removes the commands that hold messages back, if with some seed the network's own delays produce the finding.
 * Otherwise returns the run unchanged.
 */
export function* withoutHeldMessages(
  { lab, finding }: Omit<SearchTarget, 'choice'>,
  found: RunInputs,
): Generator<void, RunInputs, void> {
  const commands = found.commands ?? []
  const remaining = commands.filter(command => !holdsBack(command))
  if (remaining.length === commands.length) return found
  return (yield* searchSeeds({ lab, choice: found, finding }, () => remaining)) ?? found
}

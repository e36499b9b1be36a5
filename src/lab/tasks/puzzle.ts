import type { Lab } from '../definition/lab.ts'
import type { Puzzle, PuzzleScenario, ResolvedRunDefinition } from '../definition/tasks.ts'
import type { ScheduledCommand } from '../language/command.ts'
import type { KnobSettings } from '../language/knob-text.ts'
import { attemptGoal, type GoalAttemptResult } from './unreachable-goal.ts'

export interface TimedLabKeyPress {
  readonly key: string
  readonly atUs: number
}

export const timedKeyPressesIn = (commands: readonly ScheduledCommand[]): readonly TimedLabKeyPress[] =>
  commands.flatMap(({ do: command, when }) =>
    command.verb === 'key' && when.type === 'at' ? { key: command.key, atUs: when.atUs } : [],
  )

/** As in a live session, each press moves the clock on by 1 µs. */
export const commandsOfKeyPresses = (presses: readonly TimedLabKeyPress[]): readonly ScheduledCommand[] =>
  presses.map(({ key, atUs }, index) => ({ do: { verb: 'key', key }, when: { type: 'at', atUs: atUs + index + 1 } }))

export type PuzzleMoves = Pick<ResolvedRunDefinition, 'settings' | 'commands'>

/** Each command and each changed knob is one move. Letting time pass is free. */
export const countPuzzleMoves = ({ knobs }: Lab, { settings, commands }: PuzzleMoves): number =>
  commands.length + knobs.filter(({ name, initial }) => (settings[name] ?? initial) !== initial).length

/** Only a lab with workloads, whose clients keep sending requests on their own, has a time limit. */
export const puzzleTimeLimitUs = ({ workloads, untilUs }: Lab): number | null => (workloads.length > 0 ? untilUs : null)

export const runDefinitionForScenario = ({ run }: PuzzleScenario, settings: KnobSettings): ResolvedRunDefinition => ({
  ...run,
  settings: { ...settings, ...run.settings },
})

export const firstScenarioFailure = (
  lab: Lab,
  { scenarios }: Puzzle,
  settings: KnobSettings,
): (GoalAttemptResult & { readonly scenario: PuzzleScenario }) | null => {
  for (const scenario of scenarios) {
    const attempt = attemptGoal(lab, scenario.goal, runDefinitionForScenario(scenario, settings))
    if (!attempt.isReached) return { ...attempt, scenario }
  }
  return null
}

/** Even presses during a pause are not quite simultaneous, because each advances the clock by 1 µs. */
export const SIMULTANEOUS_US = 100

/**
 * The author's explanation of the wrong attempt that `moves` repeat. Attempts are matched by their settings and keys,
 * and timing breaks ties. Null unless exactly one matches.
 */
export const explainKnownMistake = (
  lab: Lab,
  { wrongAttempts, solution }: Puzzle,
  moves: PuzzleMoves,
): string | null => {
  const settingsAndKeysOf = ({ settings, commands }: PuzzleMoves): string =>
    [
      ...lab.knobs.map(({ name, initial }) => settings[name] ?? initial),
      ...timedKeyPressesIn(commands).map(({ key }) => key),
    ].join()
  // Where an attempt waits, but not for how long: "a and b at once, wait, c" gives "false,false,true".
  const waitPatternOf = ({ commands }: PuzzleMoves): string =>
    timedKeyPressesIn(commands)
      .map(({ atUs }, index, all) => atUs - (all[index - 1]?.atUs ?? lab.openAtMs * 1000) > SIMULTANEOUS_US)
      .join()
  // Include the solution as a candidate, with no explanation. Otherwise a learner who presses the right keys at the
  // right times could be told about a wrong attempt that has the same keys but different timing.
  const solutionWithoutExplanation = { ...solution, because: null }
  const knownAttempts = [solutionWithoutExplanation, ...wrongAttempts]
  const similar = knownAttempts.filter(attempt => settingsAndKeysOf(attempt) === settingsAndKeysOf(moves))
  const matches =
    similar.length > 1 ? similar.filter(attempt => waitPatternOf(attempt) === waitPatternOf(moves)) : similar
  return matches.length === 1 ? (matches[0]?.because ?? null) : null
}

import type { Lab } from '../definition/lab.ts'
import type { Puzzle, PuzzleScenario, ResolvedRunDefinition } from '../definition/tasks.ts'
import type { ScheduledCommand } from '../language/command.ts'
import type { KnobSettings } from '../language/knob-text.ts'
import { attemptGoal, type GoalAttemptResult } from './unreachable-goal.ts'

/** A press of one of the lab's keys at a simulated time. */
export interface TimedLabKeyPress {
  readonly key: string
  readonly atUs: number
}

/** The key presses among these commands that have a fixed time. */
export const timedKeyPressesIn = (commands: readonly ScheduledCommand[]): readonly TimedLabKeyPress[] =>
  commands.flatMap(({ do: command, when }) =>
    command.verb === 'key' && when.type === 'at' ? { key: command.key, atUs: when.atUs } : [],
  )

/**
 * Converts key presses into commands, timed as in a live session. There, each press moves the clock on by 1 µs, so the
 * first command is 1 µs later than its `atUs`, the second 2 µs later, and so on.
 */
export const commandsOfKeyPresses = (presses: readonly TimedLabKeyPress[]): readonly ScheduledCommand[] =>
  presses.map(({ key, atUs }, index) => ({ do: { verb: 'key', key }, when: { type: 'at', atUs: atUs + index + 1 } }))

/** A learner's moves in a puzzle: the knobs that they set and the commands that they issue. */
export type PuzzleMoves = Pick<ResolvedRunDefinition, 'settings' | 'commands'>

/**
 * The number of moves in an attempt at a puzzle. Each command is one move, and so is each knob that is not at its
 * initial value. Letting time pass is free.
 */
export const countPuzzleMoves = ({ knobs }: Lab, { settings, commands }: PuzzleMoves): number =>
  commands.length + knobs.filter(({ name, initial }) => (settings[name] ?? initial) !== initial).length

/**
 * The time limit for a puzzle in which the learner presses keys. Null unless the lab has workloads, which are clients
 * that keep sending requests on their own.
 */
export const puzzleTimeLimitUs = ({ workloads, untilUs }: Lab): number | null => (workloads.length > 0 ? untilUs : null)

/** Defines the run that tests the learner's `settings` in a scenario. The scenario's own settings override them. */
export const runDefinitionForScenario = ({ run }: PuzzleScenario, settings: KnobSettings): ResolvedRunDefinition => ({
  ...run,
  settings: { ...settings, ...run.settings },
})

/** The first of a puzzle's test scenarios in which these knob settings fail; null if they pass all of them. */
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

/**
 * Key presses at most this far apart in simulated time count as simultaneous. Even presses made while playback is
 * paused are not quite simultaneous, because the tutor advances the clock by 1 µs before each.
 */
const SIMULTANEOUS_US = 100

/**
 * Finds the entry of `wrongAttempts` that the learner's `moves` repeat, and returns the author's explanation of why
 * that attempt fails. Attempts are matched by their knob settings and sequence of keys, and timing breaks ties. Returns
 * null unless exactly one wrong attempt matches.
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
  // Describes where an attempt waits, ignoring for how long. For example, "press a and b at once, wait, press c" gives
  // "false,false,true", because only the third press follows a wait.
  const waitPatternOf = ({ commands }: PuzzleMoves): string =>
    timedKeyPressesIn(commands)
      .map(({ atUs }, index, all) => atUs - (all[index - 1]?.atUs ?? lab.openAtMs * 1000) > SIMULTANEOUS_US)
      .join()
  // Include the solution as a candidate, with no explanation. Otherwise a learner who presses the right keys at the
  // right times could be told about a wrong attempt that has the same keys but different timing.
  const solutionWithoutExplanation = { ...solution, because: null }
  const knownAttempts = [solutionWithoutExplanation, ...wrongAttempts]
  const similar = knownAttempts.filter(attempt => settingsAndKeysOf(attempt) === settingsAndKeysOf(moves))
  // If several attempts have the learner's settings and keys, keep those that also pause before the same key presses.
  const matches =
    similar.length > 1 ? similar.filter(attempt => waitPatternOf(attempt) === waitPatternOf(moves)) : similar
  return matches.length === 1 ? (matches[0]?.because ?? null) : null
}

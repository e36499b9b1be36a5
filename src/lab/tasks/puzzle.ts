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
 * Schedules the presses as the tutor would. The tutor advances the clock by 1 µs before each press, so that the press
 * is not concurrent with the latest event. The n-th press thus comes n µs after its `atUs`.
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
 * The time limit for a puzzle in which the learner presses keys. Only a lab with workloads needs one, because its
 * clients keep making requests. Any other lab comes to rest by itself.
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
 * Key presses at most this far apart count as simultaneous. Presses made while playback is paused are a few
 * microseconds apart.
 */
const SIMULTANEOUS_US = 100

/**
 * The author's explanation of the one entry of `wrongAttempts` that matches `moves`. Null if none or several match.
 *
 * An entry matches if it has the same knob settings and sequence of keys. A tie is broken by which presses follow a
 * pause, of any length. The solution is a candidate too, so that a mistimed solution is not taken for a mistake.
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
  const waitsOf = ({ commands }: PuzzleMoves): string =>
    timedKeyPressesIn(commands)
      .map(({ atUs }, index, all) => atUs - (all[index - 1]?.atUs ?? lab.openAtMs * 1000) > SIMULTANEOUS_US)
      .join()
  const similar = [{ ...solution, because: null }, ...wrongAttempts].filter(
    attempt => settingsAndKeysOf(attempt) === settingsAndKeysOf(moves),
  )
  const [match, secondMatch] =
    similar.length > 1 ? similar.filter(attempt => waitsOf(attempt) === waitsOf(moves)) : similar
  return secondMatch === undefined ? (match?.because ?? null) : null
}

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
 * The commands that the tutor would record if a learner made these presses.
 *
 * The tutor advances the clock by 1 µs before each press, so that the press is not concurrent with the latest event.
 * The waits between presses stay the same, so these shifts add up: presses at 100, 100 and 500 µs become commands at
 * 101, 102 and 503 µs.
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
 * The time limit for a puzzle in which the learner presses keys; null if it has none. Only a lab with workloads needs
 * one, because its clients keep making requests whatever the learner does.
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
 * The author's explanation of why the learner's `moves` fail, if they repeat one of the puzzle's `wrongAttempts`. The
 * moves repeat an attempt if they have the same knob settings and the same sequence of keys. Returns null if they
 * repeat none, or if it is unclear which one they repeat.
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
  // For each key press, whether simulated time passed since the previous press (or since the lab opened). Pressing two
  // keys at once and a third key a second later gives "false,false,true".
  const waitPatternOf = ({ commands }: PuzzleMoves): string =>
    timedKeyPressesIn(commands)
      .map(({ atUs }, index, all) => atUs - (all[index - 1]?.atUs ?? lab.openAtMs * 1000) > SIMULTANEOUS_US)
      .join()
  // Compare the learner's moves with the solution too, because one of the author's `wrongAttempts` may differ from the
  // solution only in timing. If the moves match the solution, `because: null` makes this function report no mistake.
  const knownAttempts = [{ ...solution, because: null }, ...wrongAttempts]
  const similar = knownAttempts.filter(attempt => settingsAndKeysOf(attempt) === settingsAndKeysOf(moves))
  // If several known attempts have the learner's settings and keys, narrow them down by timing: keep the attempts that
  // let time pass before the same key presses as the learner did.
  const [match, secondMatch] =
    similar.length > 1 ? similar.filter(attempt => waitPatternOf(attempt) === waitPatternOf(moves)) : similar
  return secondMatch === undefined ? (match?.because ?? null) : null
}

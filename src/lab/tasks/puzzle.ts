import type { KnobSettings, Lab, Puzzle, PuzzleScenario, RunRecipe } from '../definition/lab.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { attemptGoal, type GoalAttempt } from './unreachable-goal.ts'

export interface KeyPress {
  readonly key: string
  readonly atUs: number
}

/** The key presses among these commands. Those without a fixed time are left out. */
export const keyPressesIn = (commands: readonly ScheduledCommand[]): readonly KeyPress[] =>
  commands.flatMap(({ do: command, when }) =>
    command.verb === 'key' && when.type === 'at' ? { key: command.key, atUs: when.atUs } : [],
  )

/**
 * Converts key presses to commands as the screen would issue them. The n-th press, from 1, is moved n microseconds
 * later, so that no two coincide.
 */
export const commandsOfPresses = (presses: readonly KeyPress[]): readonly ScheduledCommand[] =>
  presses.map(({ key, atUs }, index) => ({ do: { verb: 'key', key }, when: { type: 'at', atUs: atUs + index + 1 } }))

/** A learner's moves in a puzzle: the knobs that they set and the commands that they issue. */
export type PuzzleMoves = Pick<RunRecipe, 'settings' | 'commands'>

/**
 * The number of moves in an attempt at a puzzle. Every command is a move, and so is every knob that is not at its
 * initial value. Letting time pass is free.
 */
export const countPuzzleMoves = ({ knobs }: Lab, { settings, commands }: PuzzleMoves): number =>
  commands.length + knobs.filter(({ name, initial }) => (settings[name] ?? initial) !== initial).length

/**
 * The time limit for a puzzle in which the learner presses keys to make the system fail. Only a lab with workloads
 * (clients that keep making requests) has one. Any other run comes to rest by itself.
 */
export const puzzleTimeLimitUs = ({ workloads, untilUs }: Lab): number | null => (workloads.length > 0 ? untilUs : null)

/**
 * The run that tests the learner's knob settings in one of a puzzle's scenarios. The scenario's own settings override
 * the learner's.
 */
export const runOfScenario = ({ run }: PuzzleScenario, settings: KnobSettings): RunRecipe => ({
  ...run,
  settings: { ...settings, ...run.settings },
})

/** The first of a puzzle's test scenarios in which these knob settings fail; null if they pass all of them. */
export const firstFailingScenario = (
  lab: Lab,
  { scenarios }: Puzzle,
  settings: KnobSettings,
): (GoalAttempt & { readonly scenario: PuzzleScenario }) | null => {
  for (const scenario of scenarios) {
    const attempt = attemptGoal(lab, scenario.goal, runOfScenario(scenario, settings))
    if (!attempt.isReached) return { ...attempt, scenario }
  }
  return null
}

/**
 * Key presses at most this far apart count as made without waiting: presses in a paused run are only microseconds
 * apart.
 */
const SIMULTANEOUS_US = 100

/**
 * Looks up the learner's moves among the wrong attempts that the puzzle's author listed, and returns the author's
 * explanation. Moves match if they have the same knob settings and the same keys in the same order. If several attempts
 * match, counting the solution, they must also agree on whether time passed before each key press. Returns null unless
 * exactly one matches and it has an explanation.
 */
export const explainKnownMistake = (
  lab: Lab,
  { wrongAttempts, solution }: Puzzle,
  moves: PuzzleMoves,
): string | null => {
  const settingsAndKeysOf = ({ settings, commands }: PuzzleMoves): string =>
    [
      ...lab.knobs.map(({ name, initial }) => settings[name] ?? initial),
      ...keyPressesIn(commands).map(({ key }) => key),
    ].join()
  const waitsOf = ({ commands }: PuzzleMoves): string =>
    keyPressesIn(commands)
      .map(({ atUs }, index, all) => atUs - (all[index - 1]?.atUs ?? lab.openAtMs * 1000) > SIMULTANEOUS_US)
      .join()
  const similar = [{ ...solution, because: null }, ...wrongAttempts].filter(
    attempt => settingsAndKeysOf(attempt) === settingsAndKeysOf(moves),
  )
  const [match, secondMatch] =
    similar.length > 1 ? similar.filter(attempt => waitsOf(attempt) === waitsOf(moves)) : similar
  return secondMatch === undefined ? (match?.because ?? null) : null
}

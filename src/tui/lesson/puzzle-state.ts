import type { LessonProgress } from '../../course/learner/progress.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Puzzle } from '../../lab/definition/tasks.ts'
import type { Condition } from '../../lab/language/condition.ts'
import type { KnobSettings } from '../../lab/language/knob-text.ts'
import { puzzleTimeLimitUs, runDefinitionForScenario } from '../../lab/tasks/puzzle.ts'
import { attemptGoal, type GoalAttemptResult } from '../../lab/tasks/unreachable-goal.ts'
import { createStageRun, type StageRun } from '../stage/stage-run.ts'

/**
 * The `PageTaskState` of a puzzle's page. There are two kinds of puzzle:
 *
 * - In "break it" (`break`), the learner presses keys to make the system fail in few moves.
 * - In "make it hold" (`hold`), the learner looks for knob settings with which the system passes several test
 *   scenarios. A scenario is a scripted run with a goal.
 */
export interface PuzzleTaskState {
  readonly kind: 'puzzle'
  readonly lab: Lab
  readonly puzzle: Puzzle
  /** The learner's best score, in moves (commands and changed knobs); null while the puzzle is unsolved. */
  readonly fewestMoves: number | null
  /** How many of the puzzle's tips the learner has opened. The last of those is on the screen. */
  readonly tipsShown: number
  /** Whether the stage is playing the solution, which does not count as solving the puzzle. */
  readonly isShowingSolution: boolean
  /** Whether the learner has had the solution shown, on this visit or an earlier one. */
  readonly hasSeenSolution: boolean
  readonly isShowingExplanation: boolean
  /**
   * Playback pauses when this condition holds, to show the moment that illustrates why the solution works. It pauses
   * only once, and this is then null. Also null if the author names no such moment.
   */
  readonly pauseCondition: Condition | null
  /** The result of each test scenario with the current knob settings; empty until the scenarios have been simulated. */
  readonly scenarioResults: readonly GoalAttemptResult[]
  /** The index of the test scenario that is on the stage. It stays 0 in a "break it" puzzle, which has no scenarios. */
  readonly scenarioIndex: number
}

/** The fields of a `PuzzleTaskState` that are reset whenever the learner starts a new attempt. */
export const NEW_ATTEMPT_FIELDS = {
  isShowingSolution: false,
  isShowingExplanation: false,
  pauseCondition: null,
  scenarioResults: [],
  scenarioIndex: 0,
} as const

/** The state of a puzzle when its page opens, including the learner's best score from earlier visits. */
export const initialPuzzleTaskState = (lab: Lab, { puzzleMoves, tipsOpened }: LessonProgress): PuzzleTaskState => {
  if (lab.puzzle === null) throw new Error(`the lab ${lab.id} has no puzzle`)
  // Infer from the number of tips opened whether the learner has seen the solution. The solution is shown after the
  // last tip and counts as a tip, so in a puzzle with 3 tips, a count of 4 means that the solution was shown.
  const hasSeenSolution = (tipsOpened.get(lab.puzzle.id) ?? 0) > lab.puzzle.tips.length
  return {
    kind: 'puzzle',
    lab,
    puzzle: lab.puzzle,
    fewestMoves: puzzleMoves,
    hasSeenSolution,
    tipsShown: 0,
    ...NEW_ATTEMPT_FIELDS,
  }
}

/**
 * Creates the run for the stage, at its start. If the puzzle tests the learner's knob settings against scenarios, this
 * is the current scenario's run. Otherwise it is a fresh run for the learner to break.
 */
export const createPuzzleRun = (
  { lab, puzzle, scenarioIndex }: PuzzleTaskState,
  settings: KnobSettings,
  showBackgroundTraffic: boolean,
): StageRun => {
  const scenario = puzzle.scenarios[scenarioIndex]
  return createStageRun(
    lab,
    scenario ? runDefinitionForScenario(scenario, settings) : { settings, untilUs: puzzleTimeLimitUs(lab) },
    showBackgroundTraffic,
  )
}

/**
 * Simulates all of the puzzle's test scenarios with these knob settings, and returns the task with their results. Its
 * `scenarioIndex`, the scenario to show, becomes the first that fails. If all pass, it becomes the scenario that the
 * puzzle's explanation refers to, or else the last.
 */
export const withScenarioResults = (task: PuzzleTaskState, settings: KnobSettings): PuzzleTaskState => {
  const scenarioResults = task.puzzle.scenarios.map(scenario =>
    attemptGoal(task.lab, scenario.goal, runDefinitionForScenario(scenario, settings)),
  )
  const failedIndex = scenarioResults.findIndex(({ isReached }) => !isReached)
  return {
    ...task,
    scenarioResults,
    scenarioIndex:
      failedIndex < 0 ? (task.puzzle.explanation?.scenarioIndex ?? scenarioResults.length - 1) : failedIndex,
  }
}

/**
 * Whether playback has reached the point at which the current scenario passes or fails. Scenarios are simulated in
 * advance to find that point, and the result is false until they have been.
 */
export const isScenarioOver = ({ scenarioResults, scenarioIndex }: PuzzleTaskState, { session }: StageRun): boolean => {
  const precomputedRun = scenarioResults[scenarioIndex]?.run
  if (precomputedRun === undefined) return false
  // If the scenario runs to its time limit, wait for that limit, which may come long after the last event.
  return precomputedRun.ended ? session.ended : session.eventCount >= precomputedRun.eventCount
}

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
  readonly best: number | null
  /** How many of the puzzle's tips the learner has opened. The last of those is on the screen. */
  readonly tipsShown: number
  /** Whether the stage is playing the solution, which does not count as solving the puzzle. */
  readonly isShowingSolution: boolean
  /** Whether the learner has had the solution shown, on this visit or an earlier one. */
  readonly hasSeenSolution: boolean
  readonly isShowingExplanation: boolean
  /** The explanation's `decisiveMoment`, if playback has yet to pause there. */
  readonly pendingDecisiveMoment: Condition | null
  /** The result of each test scenario with the current knob settings; empty until the scenarios have been simulated. */
  readonly scenarioResults: readonly GoalAttemptResult[]
  /** The index of the test scenario that is on the stage. It stays 0 in a "break it" puzzle, which has no scenarios. */
  readonly scenarioIndex: number
}

/** The fields of a `PuzzleTaskState` that are reset whenever the learner starts a new attempt. */
export const FRESH_PUZZLE_ATTEMPT = {
  isShowingSolution: false,
  isShowingExplanation: false,
  pendingDecisiveMoment: null,
  scenarioResults: [],
  scenarioIndex: 0,
} as const

/** The task's state when the puzzle's page opens, with the learner's best score from earlier visits. */
export const initialPuzzleTaskState = (
  lab: Lab,
  { puzzleMoves: best, tipsOpened }: LessonProgress,
): PuzzleTaskState => {
  if (lab.puzzle === null) throw new Error(`the lab ${lab.id} has no puzzle`)
  // The journal records viewing the solution as opening tip number `tips.length + 1`, so `hasSeenSolution` can be wrong
  // if the author has since changed the number of tips.
  const hasSeenSolution = (tipsOpened.get(lab.puzzle.id) ?? 0) > lab.puzzle.tips.length
  return { kind: 'puzzle', lab, puzzle: lab.puzzle, best, hasSeenSolution, tipsShown: 0, ...FRESH_PUZZLE_ATTEMPT }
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
 * Simulates all of the puzzle's test scenarios with these knob settings, and selects the first scenario that fails. If
 * all pass, it selects the scenario that the puzzle's explanation refers to, or else the last one.
 */
export const simulateScenariosAndSelectOne = (task: PuzzleTaskState, settings: KnobSettings): PuzzleTaskState => {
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
 * Whether playback has reached the point at which the puzzle's current test scenario passed or failed. False until
 * `simulateScenariosAndSelectOne` has found that point.
 */
export const isScenarioOver = ({ scenarioResults, scenarioIndex }: PuzzleTaskState, { session }: StageRun): boolean => {
  const run = scenarioResults[scenarioIndex]?.run
  return run !== undefined && (run.ended ? session.ended : session.eventCount >= run.eventCount)
}

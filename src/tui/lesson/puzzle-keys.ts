import { formatCount } from '../../kernel/plural.ts'
import type { KnobSettings } from '../../lab/language/knob-text.ts'
import { conditionHolds } from '../../lab/run/condition-holds.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import {
  commandsOfKeyPresses,
  countPuzzleMoves,
  explainKnownMistake,
  type PuzzleMoves,
  puzzleTimeLimitUs,
  timedKeyPressesIn,
} from '../../lab/tasks/puzzle.ts'
import { replayUntilCondition } from '../../lab/tasks/replay-until-condition.ts'
import { whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'
import type { KeyAction } from '../keymap.ts'
import type { ScreenTransition } from '../screen/transition.ts'
import { applyRunControlAction, onLabKey, type RunAfterKeyPress } from '../stage/lab-keys.ts'
import {
  createStageRun,
  isAutoPaused,
  pauseStageRun,
  playStageRun,
  stageRunWithSession,
  tickStageRun,
} from '../stage/stage-run.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import {
  createPuzzleRun,
  FRESH_PUZZLE_ATTEMPT,
  isScenarioOver,
  type PuzzleTaskState,
  simulateScenariosAndSelectOne,
} from './puzzle-state.ts'
import { explainKeysPressedTooSoon } from './tips.ts'

/** The state of a lesson while it shows its puzzle. */
export type PuzzleLessonState = LessonState & { readonly task: PuzzleTaskState }
type PuzzleTransition = ScreenTransition<PuzzleLessonState>

const SOLUTION_WATCHED_NOTICE = 'That was the solution. Press ! to do it yourself.'

/**
 * The settings of the knobs whose keys this page offers. The session's other settings may come from one of the puzzle's
 * test scenarios, and are left out.
 */
const learnerSettingsOf = (state: PuzzleLessonState): KnobSettings =>
  Object.fromEntries(
    state.task.lab.knobs
      .filter(({ key }) => currentPageOf(state).offeredKeys.includes(key ?? ''))
      .map(({ name, initial }) => [name, state.run.session.initialSettings[name] ?? initial]),
  )

/** The learner's moves in this attempt: their knob settings and, if the aim is to break the system, their commands. */
export const currentPuzzleMoves = (state: PuzzleLessonState): PuzzleMoves => ({
  settings: learnerSettingsOf(state),
  commands: state.task.puzzle.kind === 'break' ? state.run.session.commands : [],
})

/**
 * Announces that the learner has solved the puzzle, and records the score if it beats their best so far. Merely
 * watching the author's solution does not count.
 */
const recordSolution = (state: PuzzleLessonState): PuzzleTransition => {
  const { task, lesson, run } = state
  if (task.isShowingSolution) return { state, notice: SOLUTION_WATCHED_NOTICE }
  const moves = countPuzzleMoves(task.lab, currentPuzzleMoves(state))
  const bestKnown = countPuzzleMoves(task.lab, task.puzzle.solution)
  const comparison =
    moves > bestKnown
      ? `It can be done in ${bestKnown}: press ! to try.`
      : `That ${moves < bestKnown ? 'beats' : 'matches'} the best known solution.`
  const scenario = task.puzzle.scenarios[task.scenarioIndex]
  const notice = scenario
    ? `Solved: your settings pass every test. This is day ${task.scenarioIndex + 1}: ${scenario.description.replace(/\.?$/, '.')}`
    : `Solved in ${formatCount(moves, 'move')}. ${comparison}`
  if (task.best !== null && task.best <= moves) return { state, notice }
  return {
    state: { ...state, task: { ...task, best: moves, tipsShown: 0 } },
    notice,
    events: [
      {
        kind: 'puzzle-solved',
        lesson: lesson.id,
        moves,
        code: run.session.runCode(),
        ...(task.hasSeenSolution && { watched: true }),
      },
    ],
  }
}

/** Shows the explanation of a solved "break it" puzzle, and seeks to the moment that illustrates it. */
const showExplanation = (state: PuzzleLessonState): PuzzleLessonState => {
  const { task, run } = state
  const { explanation } = task.puzzle
  if (explanation === null || task.isShowingExplanation) return state
  const { session } = run
  const moment =
    explanation.decisiveMoment &&
    replayUntilCondition(session, explanation.decisiveMoment, session.nowUs + task.lab.untilUs)
  return { ...state, task: { ...task, isShowingExplanation: true }, run: stageRunWithSession(run, moment ?? session) }
}

const isAtDecisiveMoment = ({ pendingDecisiveMoment }: PuzzleTaskState, run: RunView): boolean =>
  pendingDecisiveMoment !== null && conditionHolds(pendingDecisiveMoment, run)

const isAttemptOver = ({ puzzle }: PuzzleTaskState, run: RunView): boolean =>
  run.ended || isGoalReached(puzzle, run) || whyGoalIsUnreachable(puzzle, run) !== null

/** Checks an attempt to break the system, and stops the run once the puzzle's goal is reached or unreachable. */
const checkBreakAttempt = (state: PuzzleLessonState): PuzzleTransition => {
  const { task, run } = state
  const { session } = run
  const mistake =
    explainKeysPressedTooSoon(task.puzzle, session) ??
    explainKnownMistake(task.lab, task.puzzle, currentPuzzleMoves(state))
  if (!isAttemptOver(task, session)) {
    if (!isAutoPaused(run) || task.isShowingExplanation) return { state }
    const next = mistake === null ? 'Make a move, or press t for a tip.' : 'Go on, or press ! to start again.'
    return { state, notice: `${mistake ?? 'Nothing more happens by itself.'} ${next}` }
  }
  const stoppedState: PuzzleLessonState = { ...state, run: pauseStageRun(run) }
  if (isGoalReached(task.puzzle, session)) {
    const transition = recordSolution(stoppedState)
    return { ...transition, state: showExplanation(transition.state) }
  }
  return {
    state: stoppedState,
    notice: `${mistake ?? whyGoalIsUnreachable(task.puzzle, session) ?? 'Time is up.'} Press ! to start again.`,
  }
}

/** Stops playback and reports the result at the scenario's end, or where the puzzle's explanation asks to pause. */
const checkScenarioPlayback = (state: PuzzleLessonState): PuzzleTransition => {
  const { task, run } = state
  if (!isScenarioOver(task, run) && !isAtDecisiveMoment(task, run.session)) return { state }
  const stoppedState: PuzzleLessonState = {
    ...state,
    task: { ...task, pendingDecisiveMoment: null },
    run: pauseStageRun(run),
  }
  const failedIndex = task.scenarioResults.findIndex(({ isReached }) => !isReached)
  if (failedIndex < 0) return recordSolution(stoppedState)
  if (task.scenarioResults[task.scenarioIndex]?.isReached)
    return { state: stoppedState, notice: `This day goes well, but day ${failedIndex + 1} does not.` }
  const mistake =
    task.scenarioIndex === failedIndex ? explainKnownMistake(task.lab, task.puzzle, currentPuzzleMoves(state)) : null
  const why =
    mistake ?? whyGoalIsUnreachable(task.puzzle.scenarios[task.scenarioIndex]?.goal ?? task.puzzle, run.session)
  return {
    state: stoppedState,
    notice: `Day ${task.scenarioIndex + 1} fails. ${why ?? 'Change a switch, and try again.'}`,
  }
}

const checkPuzzleRun = (state: PuzzleLessonState, { run, notice }: RunAfterKeyPress): PuzzleTransition => ({
  ...(notice !== undefined && { notice }),
  ...(state.task.puzzle.kind === 'hold' ? checkScenarioPlayback : checkBreakAttempt)({ ...state, run }),
})

/**
 * Tests the knob settings against all scenarios, records them as a solution if they pass, and plays one scenario.
 * `requestedIndex` is the scenario that the learner has picked, if any.
 */
const testSettingsAndPlay = (
  state: PuzzleLessonState,
  settings: KnobSettings,
  requestedIndex?: number,
): PuzzleTransition => {
  const wasAlreadyTested = state.task.scenarioResults.length > 0
  const taskWithResults = wasAlreadyTested ? state.task : simulateScenariosAndSelectOne(state.task, settings)
  const passesAll = taskWithResults.scenarioResults.every(({ isReached }) => isReached)
  const picksScenarioToWatch = wasAlreadyTested && requestedIndex !== undefined
  const explanation = passesAll && !picksScenarioToWatch ? taskWithResults.puzzle.explanation : null
  const task = {
    ...taskWithResults,
    scenarioIndex: explanation?.scenarioIndex ?? requestedIndex ?? taskWithResults.scenarioIndex,
    isShowingExplanation: explanation !== null,
    pendingDecisiveMoment: explanation?.decisiveMoment ?? null,
  }
  const next: PuzzleLessonState = {
    ...state,
    task,
    run: playStageRun(createPuzzleRun(task, settings, state.run.showsBackgroundTraffic)),
  }
  return !task.isShowingSolution && passesAll ? recordSolution(next) : { state: next }
}

/** Starts a new attempt. It keeps the knob settings, unless they come from the solution that was shown. */
const restartAttempt = (state: PuzzleLessonState): PuzzleLessonState => {
  const task = { ...state.task, ...FRESH_PUZZLE_ATTEMPT }
  return {
    ...state,
    task,
    run: createPuzzleRun(
      task,
      state.task.isShowingSolution ? {} : learnerSettingsOf(state),
      state.run.showsBackgroundTraffic,
    ),
  }
}

const showSolution = (state: PuzzleLessonState): PuzzleLessonState => {
  const task = { ...state.task, ...FRESH_PUZZLE_ATTEMPT, isShowingSolution: true, hasSeenSolution: true }
  const { settings, commands } = task.puzzle.solution
  if (task.puzzle.kind === 'hold') return testSettingsAndPlay({ ...state, task }, settings).state
  const inputs = {
    settings,
    commands: commandsOfKeyPresses(timedKeyPressesIn(commands)),
    untilUs: puzzleTimeLimitUs(task.lab),
  }
  return { ...state, task, run: playStageRun(createStageRun(task.lab, inputs, state.run.showsBackgroundTraffic)) }
}

const showNextTip = (state: PuzzleLessonState): PuzzleTransition => {
  const { task, lesson } = state
  const level = task.tipsShown + 1
  return {
    state: level > task.puzzle.tips.length ? showSolution(state) : { ...state, task: { ...task, tipsShown: level } },
    events: [{ kind: 'tip-used', lesson: lesson.id, goal: task.puzzle.id, level }],
  }
}

/** Handles one of the keymap's actions, such as run, undo or tip, on a puzzle's page. */
export const onPuzzleKeyAction = (state: PuzzleLessonState, action: KeyAction): PuzzleTransition => {
  const { task, run } = state
  const { session } = run
  if (action === 'tip') return showNextTip(state)
  if (action === 'restart') return { state: restartAttempt(state) }
  const movesForward = action === 'toggle-playback' || action === 'right'
  if (task.puzzle.kind === 'hold') {
    const starts =
      task.scenarioResults.length === 0 ? movesForward : action === 'toggle-playback' && isScenarioOver(task, run)
    if (starts) return testSettingsAndPlay(state, learnerSettingsOf(state))
  } else if (movesForward && isAttemptOver(task, session)) return checkBreakAttempt(state)
  if (action === 'undo' && session.canUndo) {
    // Undo also rewinds to just before the last key press, so that another move can replace it.
    const us = (timedKeyPressesIn(session.commands).at(-1)?.atUs ?? session.nowUs) - 1
    return {
      state: {
        ...state,
        task: { ...task, isShowingExplanation: false },
        run: pauseStageRun(stageRunWithSession(run, session.undo().seek({ us }))),
      },
    }
  }
  return checkPuzzleRun(state, applyRunControlAction(run, action))
}

/**
 * Handles a key that has no action in the keymap. A key in the page's `offeredKeys` acts on the run or changes a knob.
 * Any other digit plays the test scenario with that number, if there is one.
 */
export const onPuzzleLabKeyOrDigit = (state: PuzzleLessonState, keyId: string): PuzzleTransition => {
  const { task, run } = state
  const scenarioIndex = Number(keyId) - 1
  if (!currentPageOf(state).offeredKeys.includes(keyId))
    return scenarioIndex in task.puzzle.scenarios
      ? testSettingsAndPlay(state, learnerSettingsOf(state), scenarioIndex)
      : { state }
  if (task.isShowingSolution || task.isShowingExplanation) return onPuzzleLabKeyOrDigit(restartAttempt(state), keyId)
  if (task.lab.knobs.some(({ key }) => key === keyId))
    return { state: restartAttempt({ ...state, run: onLabKey(run, keyId).run }) }
  return isAttemptOver(task, run.session) ? checkBreakAttempt(state) : checkPuzzleRun(state, onLabKey(run, keyId))
}

/**
 * Advances playback by `elapsedMs` of real time. Playback stops once the attempt has succeeded or failed, or at the
 * task's `pendingDecisiveMoment`.
 */
export const tickPuzzle = (state: PuzzleLessonState, elapsedMs: number): PuzzleTransition => {
  const { task } = state
  if (!state.run.playing) return { state }
  const finishedScenarioRun = task.scenarioResults[task.scenarioIndex]?.run
  const isOver = (view: RunView): boolean =>
    finishedScenarioRun === undefined
      ? isAttemptOver(task, view)
      : isAtDecisiveMoment(task, view) ||
        (!finishedScenarioRun.ended && view.eventCount >= finishedScenarioRun.eventCount)
  const run = tickStageRun(state.run, elapsedMs, isOver)
  if (
    finishedScenarioRun === undefined ||
    !isAutoPaused(run) ||
    isScenarioOver(task, run) ||
    isAtDecisiveMoment(task, run.session)
  )
    return checkPuzzleRun(state, { run })
  // Playback found nothing more to show and stopped before the scenario's end, so jump ahead to the result.
  return checkPuzzleRun(state, {
    run: stageRunWithSession(
      run,
      run.session.advanceTo(finishedScenarioRun.nowUs, { isAt: (_, view) => isOver(view) }),
    ),
  })
}

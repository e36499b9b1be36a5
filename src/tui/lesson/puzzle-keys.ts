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
  type StageRun,
  stageRunWithSession,
  tickStageRun,
} from '../stage/stage-run.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import {
  createPuzzleRun,
  isScenarioOver,
  NEW_ATTEMPT_FIELDS,
  type PuzzleTaskState,
  withScenarioResults,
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
  if (task.fewestMoves !== null && task.fewestMoves <= moves) return { state, notice }
  return {
    state: { ...state, task: { ...task, fewestMoves: moves, tipsShown: 0 } },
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

const isPauseDue = ({ pauseCondition }: PuzzleTaskState, run: RunView): boolean =>
  pauseCondition !== null && conditionHolds(pauseCondition, run)

/** Whether the learner has no move left to make: the run has ended, or the goal is reached or unreachable. */
const isAttemptOver = ({ puzzle }: PuzzleTaskState, run: RunView): boolean =>
  run.ended || isGoalReached(puzzle, run) || whyGoalIsUnreachable(puzzle, run) !== null

/**
 * Checks the run of a "break it" puzzle. Once the attempt is over, stops the run and tells the learner whether they
 * succeeded.
 */
const checkBreakPuzzle = (state: PuzzleLessonState): PuzzleTransition => {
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

/**
 * Pauses a `hold` puzzle and reports the result, once the current scenario is over or has reached the moment that the
 * puzzle's author wants to point out. Does nothing before then.
 */
const checkHoldPuzzle = (state: PuzzleLessonState): PuzzleTransition => {
  const { task, run } = state
  if (!isScenarioOver(task, run) && !isPauseDue(task, run.session)) return { state }
  const stoppedState: PuzzleLessonState = {
    ...state,
    task: { ...task, pauseCondition: null },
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

/** Puts the changed run on the stage, and checks it in the way that suits the kind of puzzle. */
const onPuzzleRunChanged = (state: PuzzleLessonState, { run, notice }: RunAfterKeyPress): PuzzleTransition => ({
  ...(notice !== undefined && { notice }),
  ...(state.task.puzzle.kind === 'hold' ? checkHoldPuzzle : checkBreakPuzzle)({ ...state, run }),
})

/**
 * Starts playing one scenario of a `hold` puzzle with these knob settings. First simulates all the scenarios, unless
 * their results are already known, and records the puzzle as solved if they all pass.
 *
 * `requestedIndex` is the scenario that the learner asked to watch, if any.
 */
const testSettingsAndPlay = (
  state: PuzzleLessonState,
  settings: KnobSettings,
  requestedIndex?: number,
): PuzzleTransition => {
  const wasAlreadyTested = state.task.scenarioResults.length > 0
  const taskWithResults = wasAlreadyTested ? state.task : withScenarioResults(state.task, settings)
  const passesAll = taskWithResults.scenarioResults.every(({ isReached }) => isReached)
  const picksScenarioToWatch = wasAlreadyTested && requestedIndex !== undefined
  // If all scenarios pass, show the author's explanation of why the solution works, unless the learner already had the
  // results and has now asked to watch a particular scenario.
  const explanation = passesAll && !picksScenarioToWatch ? taskWithResults.puzzle.explanation : null
  const task = {
    ...taskWithResults,
    scenarioIndex: explanation?.scenarioIndex ?? requestedIndex ?? taskWithResults.scenarioIndex,
    isShowingExplanation: explanation !== null,
    pauseCondition: explanation?.decisiveMoment ?? null,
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
  const task = { ...state.task, ...NEW_ATTEMPT_FIELDS }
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
  const task = { ...state.task, ...NEW_ATTEMPT_FIELDS, isShowingSolution: true, hasSeenSolution: true }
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

/** Handles one of the keymap's actions, such as `toggle-playback`, `undo` or `tip`, on a puzzle's page. */
export const onPuzzleKeyAction = (state: PuzzleLessonState, action: KeyAction): PuzzleTransition => {
  const { task, run } = state
  const { session } = run
  if (action === 'tip') return showNextTip(state)
  if (action === 'restart') return { state: restartAttempt(state) }
  const movesForward = action === 'toggle-playback' || action === 'right'
  if (task.puzzle.kind === 'hold') {
    const startsPlayback = movesForward && task.scenarioResults.length === 0
    const replaysScenario = action === 'toggle-playback' && isScenarioOver(task, run)
    if (startsPlayback || replaysScenario) return testSettingsAndPlay(state, learnerSettingsOf(state))
  } else if (movesForward && isAttemptOver(task, session)) {
    // Do not play on after the learner has won or lost. Show the result again instead.
    return checkBreakPuzzle(state)
  }
  if (action === 'undo' && session.canUndo) {
    // Rewind to one microsecond before the undone key press, so that the learner can make a different move there.
    const lastPressUs = timedKeyPressesIn(session.commands).at(-1)?.atUs ?? session.nowUs
    return {
      state: {
        ...state,
        task: { ...task, isShowingExplanation: false },
        run: pauseStageRun(stageRunWithSession(run, session.undo().seek({ us: lastPressUs - 1 }))),
      },
    }
  }
  return onPuzzleRunChanged(state, applyRunControlAction(run, action))
}

/**
 * Handles a letter or digit on a puzzle's page. A lab key issues a command or changes a knob. In a `hold` puzzle, a
 * digit plays the scenario with that number, unless the digit is a lab key.
 */
export const onLabKeyOrDigitInPuzzle = (state: PuzzleLessonState, keyId: string): PuzzleTransition => {
  const { task, run } = state
  const scenarioIndex = Number(keyId) - 1
  if (!currentPageOf(state).offeredKeys.includes(keyId))
    return task.puzzle.scenarios[scenarioIndex] !== undefined
      ? testSettingsAndPlay(state, learnerSettingsOf(state), scenarioIndex)
      : { state }
  // If the solution or its explanation is showing, start a new attempt and handle the key in that attempt.
  if (task.isShowingSolution || task.isShowingExplanation) return onLabKeyOrDigitInPuzzle(restartAttempt(state), keyId)
  if (task.lab.knobs.some(({ key }) => key === keyId))
    return { state: restartAttempt({ ...state, run: onLabKey(run, keyId).run }) }
  // Refuse further moves once the attempt is over. `checkBreakPuzzle` tells the learner again whether they succeeded.
  if (isAttemptOver(task, run.session)) return checkBreakPuzzle(state)
  return onPuzzleRunChanged(state, onLabKey(run, keyId))
}

/**
 * Advances the playback of a `hold` puzzle's scenario. `precomputedRun` is the same scenario, simulated beforehand up
 * to the point at which it passed or failed.
 */
const tickScenario = (
  { task, run: before }: PuzzleLessonState,
  precomputedRun: RunView,
  elapsedMs: number,
): StageRun => {
  // `precomputedRun` is this scenario, simulated in advance. If that simulation stopped early, for example at the first
  // stale read, stop playback at the same event.
  const stopsBeforeTimeLimit = !precomputedRun.ended
  const shouldStop = (view: RunView): boolean =>
    isPauseDue(task, view) || (stopsBeforeTimeLimit && view.eventCount >= precomputedRun.eventCount)
  const run = tickStageRun(before, elapsedMs, shouldStop)
  const hasPausedTooSoon = isAutoPaused(run) && !isScenarioOver(task, run) && !isPauseDue(task, run.session)
  if (!hasPausedTooSoon) return run
  // Fast-forward to the point at which the scenario passes or fails. Playback pauses by itself when no visible events
  // remain, and the learner would otherwise never be told the result.
  return stageRunWithSession(run, run.session.advanceTo(precomputedRun.nowUs, { isAt: (_, view) => shouldStop(view) }))
}

/**
 * Advances the playback of a puzzle's run by `elapsedMs` of real time. Once the learner's attempt or the current
 * scenario has succeeded or failed, stops playback and reports the result.
 */
export const tickPuzzle = (state: PuzzleLessonState, elapsedMs: number): PuzzleTransition => {
  const { task } = state
  if (!state.run.playing) return { state }
  const scenarioResult = task.scenarioResults[task.scenarioIndex]
  const run = scenarioResult
    ? tickScenario(state, scenarioResult.run, elapsedMs)
    : tickStageRun(state.run, elapsedMs, view => isAttemptOver(task, view))
  return onPuzzleRunChanged(state, { run })
}

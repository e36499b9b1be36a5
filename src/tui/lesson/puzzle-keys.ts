import { formatCount } from '../../kernel/plural.ts'
import type { KnobSettings } from '../../lab/definition/lab.ts'
import { conditionHolds } from '../../lab/run/condition-holds.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import { findDecidingMoment } from '../../lab/tasks/deciding-moment.ts'
import { isGoalReached } from '../../lab/tasks/goal-steps.ts'
import { explainLostGoal } from '../../lab/tasks/lost-goal.ts'
import {
  commandsOfPresses,
  countPuzzleMoves,
  explainKnownMistake,
  keyPressesIn,
  type PuzzleMoves,
  puzzleTimeLimitUs,
} from '../../lab/tasks/puzzle.ts'
import type { KeyAction } from '../keymap.ts'
import type { Transition } from '../screen/transition.ts'
import { type LabTransition, onLabAction, pressLabLetter } from '../stage/lab-keys.ts'
import { createRunningLab, isAutoStopped, playLab, stopLab, tickLab, withSession } from '../stage/running-lab.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import { createPuzzleRun, FRESH_PUZZLE_ATTEMPT, isDayOver, type PuzzleTask, runAllDays } from './puzzle-state.ts'
import { explainMissingPause } from './tips.ts'

type PuzzleState = LessonState & { readonly task: PuzzleTask }
type PuzzleTransition = Transition<PuzzleState>

const SOLUTION_WATCHED_NOTICE = 'That was the solution. Press ! to do it yourself.'

/**
 * The settings of the knobs that the learner controls on this page, without those that a day (one of the scenarios that
 * test a "make it hold" puzzle) sets.
 */
const learnerSettingsOf = (state: PuzzleState): KnobSettings =>
  Object.fromEntries(
    state.task.lab.knobs
      .filter(({ key }) => currentPageOf(state).keys.includes(key ?? ''))
      .map(({ name, initial }) => [name, state.running.session.initialSettings[name] ?? initial]),
  )

/**
 * The learner's moves in the current attempt: their knob settings and, in a "break it" puzzle, the commands that they
 * have given.
 */
export const currentPuzzleMoves = (state: PuzzleState): PuzzleMoves => ({
  settings: learnerSettingsOf(state),
  commands: state.task.puzzle.kind === 'break' ? state.running.session.commands : [],
})

/**
 * Announces that the puzzle is solved, and records it if it took fewer moves than the learner's best so far. A solution
 * that was only watched does not count.
 */
const recordSolution = (state: PuzzleState): PuzzleTransition => {
  const { task, lesson, running } = state
  if (task.isWatching) return { state, notice: SOLUTION_WATCHED_NOTICE }
  const moves = countPuzzleMoves(task.lab, currentPuzzleMoves(state))
  const bestKnown = countPuzzleMoves(task.lab, task.puzzle.solution)
  const comparison =
    moves > bestKnown
      ? `It can be done in ${bestKnown}: press ! to try.`
      : `That ${moves < bestKnown ? 'beats' : 'matches'} the best known solution.`
  const day = task.puzzle.days[task.day]
  const notice = day
    ? `Solved: your settings pass every test. This is day ${task.day + 1}: ${day.say.replace(/\.?$/, '.')}`
    : `Solved in ${formatCount(moves, 'move')}. ${comparison}`
  if (task.best !== null && task.best <= moves) return { state, notice }
  return {
    state: { ...state, task: { ...task, best: moves, tip: 0 } },
    notice,
    events: [
      {
        kind: 'puzzle-solved',
        lesson: lesson.id,
        moves,
        code: running.session.code(),
        ...(task.hasWatched && { watched: true }),
      },
    ],
  }
}

/**
 * Shows the explanation of a "break it" puzzle that has just been solved, and seeks to the moment that the explanation
 * is about (`why.at`).
 */
const showExplanation = (state: PuzzleState): PuzzleState => {
  const { task, running } = state
  const { why } = task.puzzle
  if (why === null || task.isExplained) return state
  const { session } = running
  const moment = why.at && findDecidingMoment(session, why.at, session.nowUs + task.lab.untilUs)
  return { ...state, task: { ...task, isExplained: true }, running: withSession(running, moment ?? session) }
}

const isAtDecidingMoment = ({ stopsAt }: PuzzleTask, run: RunView): boolean =>
  stopsAt !== null && conditionHolds(stopsAt, run)

const isDecided = ({ puzzle }: PuzzleTask, run: RunView): boolean =>
  run.ended || isGoalReached(puzzle, run) || explainLostGoal(puzzle, run) !== null

/** Checks an attempt at a "break it" puzzle, and stops the run once it is won or lost. */
const judgeAttempt = (state: PuzzleState): PuzzleTransition => {
  const { task, running } = state
  const { session } = running
  const mistake =
    explainMissingPause(task.puzzle, session) ?? explainKnownMistake(task.lab, task.puzzle, currentPuzzleMoves(state))
  if (!isDecided(task, session)) {
    if (!isAutoStopped(running) || task.isExplained) return { state }
    const next = mistake === null ? 'Make a move, or press t for a tip.' : 'Go on, or press ! to start again.'
    return { state, notice: `${mistake ?? 'Nothing more happens by itself.'} ${next}` }
  }
  const stoppedState = { ...state, running: stopLab(running) }
  if (isGoalReached(task.puzzle, session)) {
    const transition = recordSolution(stoppedState)
    return { ...transition, state: showExplanation(transition.state) }
  }
  return {
    state: stoppedState,
    notice: `${mistake ?? explainLostGoal(task.puzzle, session) ?? 'Time is up.'} Press ! to start again.`,
  }
}

/** Checks the day on the stage of a "make it hold" puzzle, and stops the run once the day is decided. */
const judgeDay = (state: PuzzleState): PuzzleTransition => {
  const { task, running } = state
  if (!isDayOver(task, running) && !isAtDecidingMoment(task, running.session)) return { state }
  const stoppedState = { ...state, task: { ...task, stopsAt: null }, running: stopLab(running) }
  const failedDay = task.results.findIndex(({ isReached }) => !isReached)
  if (failedDay < 0) return recordSolution(stoppedState)
  if (task.results[task.day]?.isReached)
    return { state: stoppedState, notice: `This day goes well, but day ${failedDay + 1} does not.` }
  const mistake = task.day === failedDay ? explainKnownMistake(task.lab, task.puzzle, currentPuzzleMoves(state)) : null
  const why = mistake ?? explainLostGoal(task.puzzle.days[task.day]?.goal ?? task.puzzle, running.session)
  return { state: stoppedState, notice: `Day ${task.day + 1} fails. ${why ?? 'Change a switch, and try again.'}` }
}

const judge = (state: PuzzleState, { running, notice }: LabTransition): PuzzleTransition => ({
  ...(notice !== undefined && { notice }),
  ...(state.task.puzzle.kind === 'hold' ? judgeDay : judgeAttempt)({ ...state, running }),
})

/**
 * Plays one day (a scenario that tests the settings) of a "make it hold" puzzle: the one with index `day`, by default
 * the selected one, which is at first the earliest that fails. All days are simulated first, unless their results are
 * known, so the puzzle can count as solved before playback starts. The explanation then chooses the day.
 */
const playDay = (state: PuzzleState, settings: KnobSettings, day?: number): PuzzleTransition => {
  const tried = state.task.results.length > 0 ? state.task : runAllDays(state.task, settings)
  const holds = tried.results.every(({ isReached }) => isReached)
  // Once the days have been tried, pressing a day's number shows that day's conditions instead of the explanation.
  const why = holds && (day === undefined || tried !== state.task) ? tried.puzzle.why : null
  const task = { ...tried, day: why?.day ?? day ?? tried.day, isExplained: why !== null, stopsAt: why?.at ?? null }
  const next = { ...state, task, running: playLab(createPuzzleRun(task, settings, state.running.chatter)) }
  return !task.isWatching && holds ? recordSolution(next) : { state: next }
}

/** Starts a new attempt. It keeps the knob settings, unless they come from the solution that was shown. */
const restartAttempt = (state: PuzzleState): PuzzleState => {
  const task = { ...state.task, ...FRESH_PUZZLE_ATTEMPT }
  return {
    ...state,
    task,
    running: createPuzzleRun(task, state.task.isWatching ? {} : learnerSettingsOf(state), state.running.chatter),
  }
}

const showSolution = (state: PuzzleState): PuzzleState => {
  const task = { ...state.task, ...FRESH_PUZZLE_ATTEMPT, isWatching: true, hasWatched: true }
  const { settings, commands } = task.puzzle.solution
  if (task.puzzle.kind === 'hold') return playDay({ ...state, task }, settings).state
  const run = { settings, commands: commandsOfPresses(keyPressesIn(commands)), untilUs: puzzleTimeLimitUs(task.lab) }
  return { ...state, task, running: playLab(createRunningLab(task.lab, run, state.running.chatter)) }
}

const showNextTip = (state: PuzzleState): PuzzleTransition => {
  const { task, lesson } = state
  const level = task.tip + 1
  return {
    state: level > task.puzzle.tips.length ? showSolution(state) : { ...state, task: { ...task, tip: level } },
    events: [{ kind: 'tip-used', lesson: lesson.id, goal: task.puzzle.id, level }],
  }
}

/** Handles a fixed key, such as run, undo or tip, in a puzzle. */
export const onPuzzleAction = (state: PuzzleState, action: KeyAction): PuzzleTransition => {
  const { task, running } = state
  const { session } = running
  if (action === 'tip') return showNextTip(state)
  if (action === 'restart') return { state: restartAttempt(state) }
  const movesForward = action === 'run' || action === 'right'
  if (task.puzzle.kind === 'hold') {
    const starts = task.results.length === 0 ? movesForward : action === 'run' && isDayOver(task, running)
    if (starts) return playDay(state, learnerSettingsOf(state))
  } else if (movesForward && isDecided(task, session)) return judgeAttempt(state)
  if (action === 'undo' && session.canUndo) {
    // Undo also rewinds time, so that another move can replace this one.
    const us = (keyPressesIn(session.commands).at(-1)?.atUs ?? session.nowUs) - 1
    return {
      state: {
        ...state,
        task: { ...task, isExplained: false },
        running: stopLab(withSession(running, session.undo().seek({ us }))),
      },
    }
  }
  return judge(state, onLabAction(running, action))
}

/** Handles a letter or digit in a puzzle: makes a move, changes a knob, or plays the day with that number. */
export const pressPuzzleLetter = (state: PuzzleState, letter: string): PuzzleTransition => {
  const { task, running } = state
  const day = Number(letter) - 1
  if (!currentPageOf(state).keys.includes(letter))
    return day in task.puzzle.days ? playDay(state, learnerSettingsOf(state), day) : { state }
  if (task.isWatching || task.isExplained) return pressPuzzleLetter(restartAttempt(state), letter)
  if (task.lab.knobs.some(({ key }) => key === letter))
    return { state: restartAttempt({ ...state, running: pressLabLetter(running, letter).running }) }
  return isDecided(task, running.session) ? judgeAttempt(state) : judge(state, pressLabLetter(running, letter))
}

/**
 * Advances playback by `elapsedMs` of real time, and judges the result. It stops early at the event that decides the
 * attempt (or the test scenario being shown, which a puzzle calls a day), or at the moment that the puzzle's
 * explanation is about.
 */
export const tickPuzzle = (state: PuzzleState, elapsedMs: number): PuzzleTransition => {
  const { task } = state
  if (!state.running.playing) return { state }
  const end = task.results[task.day]?.run
  const isOver = (run: RunView): boolean =>
    end === undefined ? isDecided(task, run) : isAtDecidingMoment(task, run) || (!end.ended && run.index >= end.index)
  const running = tickLab(state.running, elapsedMs, isOver)
  if (
    end === undefined ||
    !isAutoStopped(running) ||
    isDayOver(task, running) ||
    isAtDecidingMoment(task, running.session)
  )
    return judge(state, { running })
  // Skip the uneventful rest of the day, so that the learner need not wait for it.
  return judge(state, {
    running: withSession(running, running.session.advanceTo(end.nowUs, { isAt: (_, run) => isOver(run) })),
  })
}

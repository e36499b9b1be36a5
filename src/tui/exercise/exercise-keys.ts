import { dirname } from 'node:path'
import { nextProjectStage } from '../../course/exercises/exercise.ts'
import { withKeyPressFault } from '../../exercise/run/scenario.ts'
import type { PressedKey } from '../keymap.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import type { Transition } from '../screen/transition.ts'
import { applyPlaybackAction, type Playback, stopPlayback } from '../stage/playback.ts'
import { currentExerciseTips, type ExerciseState, hasPassedExercise, isTextView, withReplay } from './exercise-state.ts'
import { textViewLines } from './reading.ts'
import { isAtReplayEnd, playReplayFrom, type ReplayCursor, replayDriver } from './replay-cursor.ts'

export interface ExerciseTransition extends Transition<ExerciseState> {
  /**
   * Whether the learner moves on from the exercise. In a workshop plan, this opens the next lesson or exercise.
   * Elsewhere it has no effect.
   */
  readonly movesOn?: boolean
}

const showView = (state: ExerciseState, view: ExerciseState['view']): ExerciseTransition => ({
  state: { ...state, view, scroll: 0 },
  focus: 'prose',
})

/** Opens the next part of a multi-part exercise, which continues in the same file. Undefined if there is none. */
const toNextProjectStage = (state: ExerciseState, { course }: ScreenContext): ExerciseTransition | undefined => {
  const next = nextProjectStage(course.exercises, state.assignment.exercise.id)
  return next && { state, effects: [{ type: 'open-exercise', id: next.id, folder: dirname(state.assignment.file) }] }
}

const resetNotice = ({ assignment }: ExerciseState): string =>
  assignment.exercise.continues === undefined
    ? 'Press ! again to go back to the starter. A copy of your file is kept.'
    : 'Press ! again to take our solution to the previous stage. Your file is kept.'

const onTextViewKey = (state: ExerciseState, { action }: PressedKey, context: ScreenContext): ExerciseTransition => {
  const { rows } = layoutOf(context.size)
  const maxScroll = Math.max(0, textViewLines(state, context).length - rows)
  const leave: ExerciseTransition = { ...showView(state, 'run'), focus: state.view === 'step' ? 'stage' : 'prose' }
  const scrollBy = (by: number): ExerciseTransition => ({
    state: { ...state, scroll: Math.max(0, Math.min(maxScroll, state.scroll + by)) },
  })
  if (action === 'up' || action === 'down') return scrollBy(action === 'up' ? -1 : 1)
  if (action === 'back' || action === 'previous') return leave
  if (state.view === 'step' && state.playback !== null && (action === 'left' || action === 'right'))
    return { state: { ...state, scroll: 0, playback: applyPlaybackAction(replayDriver, state.playback, action) } }
  if (state.view === 'step' && action === 'details') return leave
  if (action !== 'next' && action !== 'run') return { state }
  if (state.scroll < maxScroll) return scrollBy(rows - 2)
  return state.view === 'solution'
    ? (toNextProjectStage(state, context) ?? { state, leaves: 'back', movesOn: true })
    : leave
}

/**
 * Handles a key while a replay is on the stage: a playback key, or one of the exercise's own keys, which adds a fault.
 */
const onRunKey = (
  state: ExerciseState,
  playback: Playback<ReplayCursor>,
  { id, action }: PressedKey,
): ExerciseTransition => {
  const { assignment, attempt, undoStack } = state
  const watch = (next: Playback<ReplayCursor>): ExerciseTransition => ({
    state: { ...state, playback: next },
    focus: 'stage',
  })
  if (action === 'run' && isAtReplayEnd(playback)) return watch(playReplayFrom(playback.replay, 0, playback.isFolded))
  if (action === 'next') return watch(playReplayFrom(playback.replay, Infinity, playback.isFolded))
  const moved = applyPlaybackAction(replayDriver, playback, action)
  if (moved !== null) return watch(moved)
  if (action === 'toggle-verbose') return watch({ ...playback, isFolded: !playback.isFolded })
  if (action === 'details') return showView({ ...state, playback: stopPlayback(replayDriver, playback) }, 'step')
  if (action === 'another')
    return { state: withReplay(state, (state.replayIndex + 1) % attempt.verdict.replays.length) }
  if (action === 'undo')
    return { state: { ...state, playback: undoStack.at(-1) ?? playback, undoStack: undoStack.slice(0, -1) } }
  const key = assignment.exercise.keys.find(candidate => candidate.key === id)
  if (key === undefined) return { state }
  // Rerun the scenario with the fault added at the current time. At the end of the run there is nothing left to
  // disturb, so the fault is added at time 0 instead.
  const scenario = withKeyPressFault(playback.replay.scenario, key, isAtReplayEnd(playback) ? 0 : playback.nowUs / 1000)
  return {
    ...watch(stopPlayback(replayDriver, playback)),
    effects: [{ type: 'replay-exercise', assignment, text: attempt.text, scenario }],
  }
}

/**
 * Handles a key on the screen of an exercise. The reset key must be pressed twice in a row: any other key cancels it.
 */
export const onExerciseKey = (before: ExerciseState, key: PressedKey, context: ScreenContext): ExerciseTransition => {
  const state = { ...before, isResetting: false }
  const { assignment, attempt, playback, view, tip } = state
  switch (key.action) {
    case 'edit':
      return { state, effects: [{ type: 'edit-exercise', assignment }] }
    case 'task':
      return showView(state, view === 'task' ? 'run' : 'task')
    case 'tip':
      return showView({ ...state, tip: (tip + 1) % (currentExerciseTips(state).length + 1) }, 'run')
    case 'solution':
      if (hasPassedExercise(state, context.progress)) return showView(state, view === 'solution' ? 'run' : 'solution')
      return { state, notice: 'Our solution opens once yours passes. Press t for a tip.' }
    case 'restart':
      if (before.isResetting) return { state, effects: [{ type: 'reset-exercise', assignment }] }
      return { state: { ...state, isResetting: true }, notice: resetNotice(state) }
    case 'next-project-stage':
      return toNextProjectStage(state, context) ?? { state, movesOn: true }
  }
  if (isTextView(state)) return onTextViewKey(state, key, context)
  if (key.action === 'next' && attempt.verdict.status === 'passed') return showView(state, 'solution')
  return playback === null ? { state } : onRunKey(state, playback, key)
}

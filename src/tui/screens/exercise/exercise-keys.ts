import { dirname } from 'node:path'
import { nextExerciseInProject, startsFromPreviousSolution } from '../../../course/exercises/exercise.ts'
import { withLearnerInjectedFault } from '../../../exercise/run/scenario.ts'
import { describeIdleKey, type PressedKey } from '../../widgets/keymap.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import type { ScreenTransition } from '../../widgets/screen/transition.ts'
import {
  canSearchOn,
  currentExerciseTips,
  type ExerciseState,
  hasPassedExercise,
  isUnedited,
  NOTICES_UNTIL_PASS,
  showsFullWidthText,
  startReplay,
  toggleSearch,
} from './exercise-state.ts'
import {
  isAtReplayEnd,
  pauseReplay,
  playbackAtReplayEnd,
  playReplayFrom,
  type ReplayPlayback,
  resumeReplay,
  stepReplay,
} from './replay-cursor.ts'

export interface ExerciseTransition extends ScreenTransition<ExerciseState> {
  /** Has no effect unless the learner is following a workshop's plan. */
  readonly advancesInWorkshopPlan?: boolean
}

const switchMode = (state: ExerciseState, mode: ExerciseState['mode']): ExerciseTransition => ({
  state: { ...state, mode, panelGroupIndex: 0 },
  focus: 'prose',
})

/** A project is a series of exercises on one file. */
const openNextExerciseOfProject = (state: ExerciseState, { course }: ScreenContext): ExerciseTransition | undefined => {
  const next = nextExerciseInProject(course.exercises, state.judgingSetup.exercise.id)
  return next && { state, effects: [{ type: 'open-exercise', id: next.id, folder: dirname(state.judgingSetup.file) }] }
}

const resetNotice = ({ judgingSetup }: ExerciseState): string =>
  !startsFromPreviousSolution(judgingSetup.exercise)
    ? 'Press ! again to go back to the starter. A copy of your file is kept.'
    : 'Press ! again to take our solution to the previous stage. Your file is kept.'

const onFullWidthTextKey = (
  state: ExerciseState,
  { action }: PressedKey,
  context: ScreenContext,
): ExerciseTransition => {
  const leave: ExerciseTransition = { ...switchMode(state, 'run'), focus: state.mode === 'step' ? 'stage' : 'prose' }
  if (action === 'leave' || action === 'previous') return leave
  if (state.mode === 'step' && state.playback !== null && (action === 'left' || action === 'right'))
    return {
      state: { ...state, playback: stepReplay(state.playback, action === 'left' ? -1 : 1) },
    }
  if (state.mode === 'step' && action === 'inspect-step') return leave
  if (action !== 'next' && action !== 'toggle-playback') return { state }
  return state.mode === 'solution'
    ? (openNextExerciseOfProject(state, context) ?? { state, leaves: 'back', advancesInWorkshopPlan: true })
    : leave
}

const onReplayKey = (
  state: ExerciseState,
  playback: ReplayPlayback,
  { id, action }: PressedKey,
): ExerciseTransition => {
  const { judgingSetup, attempt, undoStack } = state
  const watch = (next: ReplayPlayback): ExerciseTransition => ({
    state: { ...state, playback: next },
    focus: 'stage',
  })
  if (action === 'toggle-playback' && isAtReplayEnd(playback))
    return watch(playReplayFrom(playback.replay, 0, playback.showsSummary))
  if (action === 'next') return watch(playbackAtReplayEnd(playback.replay, playback.showsSummary))
  if (action === 'toggle-playback') return watch(playback.playing ? pauseReplay(playback) : resumeReplay(playback))
  if (action === 'left' || action === 'up') return watch(stepReplay(playback, -1))
  if (action === 'right' || action === 'down') return watch(stepReplay(playback, 1))
  if (action === 'toggle-verbose')
    return watch((playback.playing ? resumeReplay : pauseReplay)({ ...playback, showsSummary: !playback.showsSummary }))
  if (action === 'inspect-step') return switchMode({ ...state, playback: pauseReplay(playback) }, 'step')
  const { length } = attempt.verdict.replays
  if (action === 'next-failing-run')
    return {
      state: startReplay(state, (state.replayIndex + 1) % length),
      notice: length > 1 ? null : 'This is the only run.',
    }
  if (action === 'undo' && undoStack.length === 0) return { state, notice: 'You have added no fault to take back.' }
  if (action === 'undo')
    return { state: { ...state, playback: undoStack.at(-1) ?? playback, undoStack: undoStack.slice(0, -1) } }
  const key = judgingSetup.exercise.keys.find(candidate => candidate.key === id)
  if (key === undefined) return { state, notice: describeIdleKey({ id, action }) }
  // At the end of the run a fault would come too late to matter, so it is added at the start instead.
  const scenario = withLearnerInjectedFault(
    playback.replay.scenario,
    key,
    isAtReplayEnd(playback) ? 0 : playback.nowUs / 1000,
  )
  return {
    ...watch(pauseReplay(playback)),
    effects: [{ type: 'replay-exercise', judgingSetup, text: attempt.text, scenario }],
  }
}

/** If true, escape closes the text on display. Otherwise it closes the whole exercise. */
export const exerciseHandlesEscape = (state: ExerciseState): boolean => {
  // An exercise opens on its instructions and stays there until the first edit, so until then "back" closes it.
  const showsOpeningInstructions = state.mode === 'task' && isUnedited(state)
  return showsFullWidthText(state) && !showsOpeningInstructions
}

const transitionOnKey = (before: ExerciseState, key: PressedKey, context: ScreenContext): ExerciseTransition => {
  const state = { ...before, awaitsResetConfirmation: false }
  const { judgingSetup, attempt, playback, mode, tipIndex } = state
  switch (key.action) {
    case 'edit':
      return { state, effects: [{ type: 'edit-exercise', judgingSetup }] }
    case 'switch-language':
      return {
        state,
        effects: [{ type: 'switch-exercise-language', id: judgingSetup.exercise.id, file: judgingSetup.file }],
      }
    case 'show-task':
      return switchMode(state, mode === 'task' ? 'run' : 'task')
    case 'tip': {
      const next = tipIndex === null ? 0 : tipIndex + 1
      return switchMode({ ...state, tipIndex: next < currentExerciseTips(state).length ? next : null }, 'run')
    }
    case 'show-solution':
      if (context.workshop.role === 'instructor' || hasPassedExercise(state, context.progress))
        return switchMode(state, mode === 'solution' ? 'run' : 'solution')
      return { state, notice: NOTICES_UNTIL_PASS.solution }
    case 'toggle-search':
      if (canSearchOn(state)) return switchMode(toggleSearch(state), 'run')
      return { state, notice: NOTICES_UNTIL_PASS.search }
    case 'restart':
      if (before.awaitsResetConfirmation) return { state, effects: [{ type: 'reset-exercise', judgingSetup }] }
      return { state: { ...state, awaitsResetConfirmation: true }, notice: resetNotice(state) }
    case 'next-exercise-or-activity':
      return openNextExerciseOfProject(state, context) ?? { state, advancesInWorkshopPlan: true }
  }
  if (showsFullWidthText(state)) return onFullWidthTextKey(state, key, context)
  if (key.action === 'next' && attempt.verdict.status === 'passed') return switchMode(state, 'solution')
  if (playback !== null) return onReplayKey(state, playback, key)
  const wayOn = attempt.verdict.status === 'judging' ? 'The file is still being judged.' : 'Press e to edit your file.'
  return { state, notice: `There is no run to watch yet. ${wayOn}` }
}

export const onExerciseKey = (before: ExerciseState, key: PressedKey, context: ScreenContext): ExerciseTransition => {
  const transition = transitionOnKey(before, key, context)
  const { state, notice } = transition
  return notice && !state.awaitsResetConfirmation
    ? { ...transition, state: { ...state, replyToKey: notice } }
    : transition
}

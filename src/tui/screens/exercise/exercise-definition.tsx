import { type Define, isAbovePanel } from '../../widgets/screen/definition.ts'
import { type ExerciseTransition, exerciseHandlesEscape, onExerciseKey } from './exercise-keys.ts'
import { ExerciseScreen } from './exercise-screen.tsx'
import { tabKeyDestinationInExercise } from './exercise-stage.ts'
import { type ExerciseState, showsFullWidthText, tickExercise } from './exercise-state.ts'
import { fullWidthTextOf } from './full-width-text.ts'

export const exerciseDefinition: Define<ExerciseState, ExerciseTransition> = (state, context, nextOnRoute) => ({
  keys: {
    scopes: ['exercise'],
    onKey: key => onExerciseKey(state, key, context),
    handlesEscape: () => exerciseHandlesEscape(state),
    nextView: () => {
      const to = tabKeyDestinationInExercise(state, context)
      return to && { state: { ...state, mode: to.mode, panelGroupIndex: to.panelGroupIndex }, focus: to.focus }
    },
    confirmsDiscard: ({ action }) => state.awaitsResetConfirmation && action === 'restart',
  },
  ticking: {
    onTick: elapsedMs => ({ state: tickExercise(state, elapsedMs) }),
    isPlaying: () => !showsFullWidthText(state) && state.playback?.playing === true,
    isComputing: () => false,
  },
  paging: { text: () => (showsFullWidthText(state) ? fullWidthTextOf(state, context) : null) },
  cursor: null,
  help: () => ({
    letters: state.judgingSetup.exercise.keys,
    uses: action =>
      action === 'next-mode' ? tabKeyDestinationInExercise(state, context) !== null : action !== 'previous',
  }),
  viewport: {
    isWorkbenchIn: isAbovePanel,
    fillsTerminal: true,
    fitsShortPane: true,
    focus: () => ({
      text: { version: state.attempt.version, tipIndex: state.tipIndex, hasReplay: state.playback !== null },
    }),
  },
  view: () => <ExerciseScreen context={context} state={state} nextOnRoute={nextOnRoute()} />,
})

import { DEFAULT_SHOW_LIST } from '../../../../course/lesson/show-list.ts'
import type { PressedKey } from '../../../widgets/keymap.ts'
import type { ScreenContext } from '../../../widgets/screen/context.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from '../../../widgets/screen/definition.ts'
import { isKeyBoundInExperiment, onExperimentKey, tickExperiment } from '../../experiment/experiment-keys.ts'
import { type ExperimentState, type ExperimentTransition, isAttack } from '../../experiment/experiment-state.ts'
import { experimentViewOf, nextExperimentViewOf } from '../../experiment/experiment-view.ts'
import { isExperimentComputing, isUnderWay } from '../../experiment/playing.ts'
import { faultHintsOf } from '../fault-keys.ts'
import { pageLettersInHelp } from '../page-actions.ts'
import { hintOfPerson } from '../page-scene.ts'
import { pageProseColumnsOf } from '../page-width.ts'
import { ExperimentScreen } from './experiment-screen.tsx'

/** In an attack, escape first brings back the page's text. Pressed again, it leaves the lesson, as on any page. */
const onKey = (state: ExperimentState, key: PressedKey, context: ScreenContext): ExperimentTransition => {
  const hasSomethingToCancel = state.list || state.work
  if (key.action !== 'leave' || !isAttack(state) || hasSomethingToCancel) return onExperimentKey(state, key)
  return experimentViewOf(state, context).showsText
    ? { state, leaves: 'back', forPage: { kind: 'close' } }
    : { state: { ...state, showsText: true }, focus: 'prose' }
}

export const experimentDefinition: Define<ExperimentState, ExperimentTransition> = (state, context) => ({
  keys: {
    scopes: ['experiment', isAttack(state) ? 'attack' : 'free-experiment'],
    onKey: key => onKey(state, key, context),
    handlesEscape: () => true,
    nextView: () => {
      const to = nextExperimentViewOf(state, context)
      return to && { state: { ...state, showsMap: to.showsMap }, focus: to.focus }
    },
    isBound: id => isKeyBoundInExperiment(state, id),
    mustHold: () => state.work !== null,
    confirmsDiscard: ({ action }) => state.wasWarned && action === 'next',
    // An export shows the map, because the captions of the page's own panels describe another run.
    exportedRun: () => ({ lab: state.scene.baseline.lab, showList: DEFAULT_SHOW_LIST }),
  },
  ticking: {
    onTick: elapsedMs => tickExperiment(state, elapsedMs),
    isPlaying: () => isUnderWay(state),
    isComputing: () => isExperimentComputing(state),
    isComputingForKey: () => state.work !== null,
    shownProgress: state.work,
  },
  paging: { text: () => experimentViewOf(state, context).text },
  cursor: null,
  help: () => ({
    ...helpOfScreenWith(context, 'views'),
    letters: pageLettersInHelp(state.page),
    faults: [...faultHintsOf(state.page, 'help'), ...state.scene.people.map(hintOfPerson)],
  }),
  // An experiment keeps the columns of its page, so that the picture stays in place.
  viewport: { ...PAGE_VIEWPORT, proseColumns: inPanel => pageProseColumnsOf(state.page, inPanel) },
  view: () => <ExperimentScreen context={context} state={state} />,
})

import { DEFAULT_SHOW_LIST } from '../../../../course/lesson/show-list.ts'
import type { PressedKey } from '../../../widgets/keymap.ts'
import type { ScreenContext } from '../../../widgets/screen/context.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from '../../../widgets/screen/definition.ts'
import { isKeyBoundInHandsOn, onHandsOnKey, tickHandsOn } from '../../hands-on/hands-on-keys.ts'
import { type HandsOnState, type HandsOnTransition, isAttack } from '../../hands-on/hands-on-state.ts'
import { handsOnViewOf, nextHandsOnViewOf } from '../../hands-on/hands-on-view.ts'
import { isHandsOnComputing, isUnderWay } from '../../hands-on/playing.ts'
import { faultHintsOf } from '../fault-keys.ts'
import { pageLettersInHelp } from '../page-actions.ts'
import { hintOfPerson } from '../page-scene.ts'
import { pageProseColumnsOf } from '../page-width.ts'
import { HandsOnScreen } from './hands-on-screen.tsx'

/** In an attack, escape first brings back the page's text. Pressed again, it leaves the lesson, as on any page. */
const onKey = (state: HandsOnState, key: PressedKey, context: ScreenContext): HandsOnTransition => {
  const hasSomethingToCancel = state.list || state.work
  if (key.action !== 'leave' || !isAttack(state) || hasSomethingToCancel) return onHandsOnKey(state, key)
  return handsOnViewOf(state, context).showsText
    ? { state, leaves: 'back', forPage: { kind: 'close' } }
    : { state: { ...state, showsText: true }, focus: 'prose' }
}

export const handsOnDefinition: Define<HandsOnState, HandsOnTransition> = (state, context) => ({
  keys: {
    scopes: ['hands-on', isAttack(state) ? 'attack' : 'experiment'],
    onKey: key => onKey(state, key, context),
    handlesEscape: () => true,
    nextView: () => {
      const to = nextHandsOnViewOf(state, context)
      return to && { state: { ...state, showsMap: to.showsMap }, focus: to.focus }
    },
    isBound: id => isKeyBoundInHandsOn(state, id),
    mustHold: () => state.work !== null,
    confirmsDiscard: ({ action }) => state.wasWarned && action === 'next',
    // An export shows the map, because the captions of the page's own panels describe another run.
    exportedRun: () => ({ lab: state.scene.baseline.lab, showList: DEFAULT_SHOW_LIST }),
  },
  ticking: {
    onTick: elapsedMs => tickHandsOn(state, elapsedMs),
    isPlaying: () => isUnderWay(state),
    isComputing: () => isHandsOnComputing(state),
    isComputingForKey: () => state.work !== null,
    shownProgress: state.work,
  },
  paging: { text: () => handsOnViewOf(state, context).text },
  cursor: null,
  help: () => ({
    ...helpOfScreenWith(context, 'views'),
    letters: pageLettersInHelp(state.page),
    faults: [...faultHintsOf(state.page, 'help'), ...state.scene.people.map(hintOfPerson)],
  }),
  // An experiment keeps the columns of its page, so that the picture stays in place.
  viewport: { ...PAGE_VIEWPORT, proseColumns: inPanel => pageProseColumnsOf(state.page, inPanel) },
  view: () => <HandsOnScreen context={context} state={state} />,
})

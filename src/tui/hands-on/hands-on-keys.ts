// A key's handler is a generator, because most keys have something to simulate. Its first slice runs at once, and the
// ticks run the others.

import type { Sliced } from '../../kernel/sliced.ts'
import { runToCompletion, SharedWork } from '../../kernel/sliced.ts'
import type { Knob } from '../../lab/definition/lab.ts'
import { nextKnobValue } from '../../lab/tasks/knob-settings.ts'
import { canPeopleAct } from '../../player/hands-on/moments.ts'
import { baselineOfPlan, moveOf, runCodeOf } from '../../player/hands-on/plan.ts'
import { WAIT_SHARE } from '../../player/hands-on/rest.ts'
import { playStageRun, tickStageRun } from '../../player/playback.ts'
import type { PressedKey } from '../keymap.ts'
import { describeIdleKey } from '../keymap.ts'
import { offeredKeyFor, offeredScreenLettersOf } from '../lesson/lesson-state.ts'
import { inShownOrder } from '../stage/value-order.ts'
import { originOfPage } from '../what-if/origins.ts'
import { openWhatIf } from '../what-if/what-if-state.ts'
import { AT_LIMIT, hasWon, judge, letPersonAct, replayWithFaults } from './act.ts'
import { describeEdge, momentAfterKey, onListKey, openList, TIME_KEYS } from './fault-list.ts'
import type { HandsOnState, HandsOnTransition } from './hands-on-state.ts'
import { hasBegun, isUnderWay, phaseOf, runAt, versionOf, withPlan, withStops, withVersion } from './hands-on-state.ts'
import { faultLetterOf } from './page-scene.ts'

/** Whether more time could still bring something, so that space waits instead of playing the story again. */
export const waitsOnSpace = ({ scene, run }: HandsOnState): boolean =>
  canPeopleAct(scene) || run.session.isCrowdAtWork || run.session.history.length === 0

const play = (state: HandsOnState): HandsOnState => ({ ...state, run: playStageRun(state.run) })

function* onSpaceKey(before: HandsOnState): Sliced<HandsOnTransition> {
  const state = yield* withStops(before)
  const { scene, plan, run } = state
  const phase = phaseOf(state)
  if (isUnderWay(before)) return { state }
  if (phase === 'at its limit') return { state, notice: AT_LIMIT }
  if (phase !== 'at rest') return { state: play(state), focus: 'stage' }
  if (!waitsOnSpace(state))
    return { state: play({ ...state, run: yield* runAt(state, scene.baseline.setupEndUs) }), focus: 'stage' }
  const { nowUs, lab, isCrowdAtWork } = run.session
  const waitsUntilUs = nowUs + (isCrowdAtWork ? 0 : Math.ceil(WAIT_SHARE * lab.untilUs))
  const longer = yield* withVersion(state, { ...versionOf(state), plan: { ...plan, waitsUntilUs } })
  return { state: play(yield* withStops(longer)), focus: 'stage' }
}

function* skipAhead(before: HandsOnState): Sliced<HandsOnTransition> {
  const state = yield* withStops(before)
  const { pauseUs, restUs } = state.future.result!
  const { nowUs } = state.run.session
  const isBeforePause = pauseUs !== null && (nowUs < pauseUs || (nowUs === pauseUs && before.isAboutToPlay))
  return { state: { ...state, run: yield* runAt(state, isBeforePause ? pauseUs : Math.max(nowUs, restUs)) } }
}

/** As on the page, a switch shows how the run ends. */
function* onSwitch(before: HandsOnState, knob: Knob, delta: 1 | -1): Sliced<HandsOnTransition> {
  const { plan, scene, page } = before
  const settings = {
    ...plan.settings,
    [knob.name]: nextKnobValue(knob, plan.settings[knob.name], delta) ?? knob.initial,
  }
  const state = yield* withStops(yield* withPlan(before, { ...plan, settings }, scene.baseline.setupEndUs))
  const chosenRow = page.controls.switches.findIndex(({ name }) => name === knob.name)
  return { state: { ...state, chosenRow, run: yield* runAt(state, state.future.result!.restUs) }, focus: 'stage' }
}

function* onArrow(before: HandsOnState, id: string): Sliced<HandsOnTransition> {
  const { switches } = before.page.controls
  const knob = switches[before.chosenRow]
  if (switches.length > 0 && (id === 'up' || id === 'down'))
    return {
      state: { ...before, chosenRow: (before.chosenRow + (id === 'up' ? switches.length : 1)) % (switches.length + 1) },
    }
  if (knob && (id === 'left' || id === 'right'))
    return yield* onSwitch(before, inShownOrder(knob), id === 'left' ? -1 : 1)
  const state = yield* withStops(before)
  const way = { up: 'left', down: 'right' }[id] ?? id
  const us = yield* momentAfterKey(state, state.run.session.nowUs, way)
  return us === undefined ? { state, notice: describeEdge(way) } : { state: { ...state, run: yield* runAt(state, us) } }
}

function* restore(state: HandsOnState, from: 'past' | 'undone', to: 'past' | 'undone'): Sliced<HandsOnTransition> {
  const moved = { ...state, [from]: state[from].slice(0, -1), [to]: [...state[to], versionOf(state)] }
  return { state: yield* withStops(yield* withVersion(moved, state[from].at(-1)!)) }
}

function* onLetter(state: HandsOnState, key: PressedKey): Sliced<HandsOnTransition> {
  const { page, scene } = state
  const fault = faultLetterOf(page, key.id)
  if (fault) return yield* openList(state, fault)
  const person = scene.people.find(one => one.key === key.id)
  if (person) return yield* letPersonAct(state, person)
  const letter = offeredKeyFor(page, key.id)
  if (letter === undefined) return { state, notice: describeIdleKey(key) }
  const knob = page.controls.switches.find(one => one.key === letter)
  return yield* knob ? onSwitch(state, knob, 1) : letPersonAct(state, moveOf(scene.baseline.lab, letter))
}

/** An experiment is not saved, and enter also chooses and skips, so it is easily pressed once too often. */
const goOn = (state: HandsOnState, wasWarned: boolean): HandsOnTransition =>
  wasWarned || (state.scene.goal && hasWon(state.scene.goal, state.run.session))
    ? { state, leaves: 'back', keyForPage: 'enter' }
    : { state: { ...state, wasWarned: true }, notice: 'Press enter again to leave your experiment and go on.' }

function* onKey(before: HandsOnState, key: PressedKey): Sliced<HandsOnTransition> {
  const state = { ...before, wasWarned: false }
  const { list, scene, plan, run, future, page } = state
  if (list) return yield* onListKey(state, list, key)
  if ([...TIME_KEYS, 'up', 'down'].includes(key.id)) return yield* onArrow(state, key.id)
  switch (key.action) {
    case 'leave':
    case 'previous':
      return { state, leaves: 'back' }
    case 'next':
      return isUnderWay(state) ? yield* skipAhead(state) : goOn(state, before.wasWarned)
    case 'toggle-playback':
      return yield* onSpaceKey(state)
    case 'undo':
      return state.past.length > 1 ? yield* restore(state, 'past', 'undone') : { state, leaves: 'back' }
    case 'redo':
      return state.undone.length > 0
        ? yield* restore(state, 'undone', 'past')
        : { state, notice: 'There is nothing to redo.' }
    case 'restart':
      return yield* replayWithFaults(state)
    case 'share':
      return { state, runCodeToShare: runCodeOf(scene, plan, run.session.nowUs, (yield* future.wait()).restUs) }
    case 'what-if': {
      const baseline = baselineOfPlan(scene, plan, (yield* future.wait()).restUs)
      return { state: yield* withStops(state), whatIf: openWhatIf({ ...originOfPage(page), run }, baseline) }
    }
    default:
      return yield* onLetter(state, key)
  }
}

/** Without an action or a list there is nothing to show but the page. */
const finish = (transition: HandsOnTransition): HandsOnTransition =>
  hasBegun(transition.state) || transition.state.list ? judge(transition) : { ...transition, leaves: 'back' }

/** Only esc gets here while the previous key is at work, and cancels that. */
export const onHandsOnKey = (state: HandsOnState, key: PressedKey): HandsOnTransition => {
  const work = new SharedWork(onKey({ ...state, work: null }, key))
  work.advance()
  return work.result ? finish(work.result) : { state: { ...state, work } }
}

/** Returns the same state if a slice has left nothing new to show. */
export const tickHandsOn = (state: HandsOnState, elapsedMs: number): HandsOnTransition => {
  const { work, isAboutToPlay, future, run } = state
  if (work) {
    work.advance()
    return work.result ? finish(work.result) : { state }
  }
  if (!isAboutToPlay) return finish({ state: { ...state, run: tickStageRun(run, elapsedMs) } })
  if (future.advance()) return { state }
  const paused = runToCompletion(withStops(state))
  return finish({ state: phaseOf(paused) === 'paused' ? play(paused) : paused, focus: 'stage' })
}

export const isKeyBoundInHandsOn = ({ page, scene }: HandsOnState, id: string): boolean =>
  faultLetterOf(page, id) !== undefined ||
  [...offeredScreenLettersOf(page), ...scene.people.map(({ key }) => key)].includes(id)

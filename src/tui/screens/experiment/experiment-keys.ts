// A key's handler is a generator, because most keys have something to simulate. Its first slice runs at once, and the
// ticks run the others.

import { SharedWork, type Sliced } from '../../../engine/kernel/sliced.ts'
import { isFaultLetter } from '../../../engine/lab/definition/fault-letter.ts'
import { baselineOfPlan, runCodeOf } from '../../../engine/player/experiment/plan.ts'
import type { PressedKey } from '../../widgets/keymap.ts'
import { offeredScreenLettersOf } from '../lesson/lesson-state.ts'
import { kindOf } from '../lesson/tasks/kinds.ts'
import { originOfPage } from '../what-if/origins.ts'
import { openWhatIf } from '../what-if/what-if-state.ts'
import { judge, replayWithFaults } from './act.ts'
import { onAttackKey } from './attack-keys.ts'
import { type ExperimentState, type ExperimentTransition, hasBegun, isAttack } from './experiment-state.ts'
import { isUnderWay, withStops, withTick } from './playing.ts'
import { onRunKey, skipAhead } from './run-keys.ts'
import { restore } from './undo.ts'

/** Whether enter would leave an open goal behind. */
export const skipsGoal = ({ page }: ExperimentState): boolean => kindOf(page).enter(page).does === 'skip'

/** As on the page itself, enter asks first only while the goal is open. */
const goOn = (state: ExperimentState, wasWarned: boolean): ExperimentTransition =>
  wasWarned || !skipsGoal(state)
    ? { state, leaves: 'back', forPage: { kind: 'turn', by: 1 } }
    : {
        state: { ...state, wasWarned: true },
        notice: 'The goal is still open. Press enter again to skip it, or esc to go back to it.',
      }

function* onKey(before: ExperimentState, key: PressedKey): Sliced<ExperimentTransition> {
  const state = { ...before, wasWarned: false }
  const { list, scene, plan, run, future, page } = state
  if (list) return yield* onRunKey(state, key)
  const ofAttack = isAttack(state) ? yield* onAttackKey(state, key, before.wasWarned) : null
  if (ofAttack) return ofAttack
  switch (key.action) {
    case 'leave':
    case 'previous':
      return { state, leaves: 'back' }
    case 'next':
      return isUnderWay(state) ? yield* skipAhead(state) : goOn(state, before.wasWarned)
    case 'undo':
      return state.past.length > 1 ? { state: yield* restore(state, 'past', 'undone') } : { state, leaves: 'back' }
    case 'redo':
      return state.undone.length > 0
        ? { state: yield* restore(state, 'undone', 'past') }
        : { state, notice: 'There is nothing to redo.' }
    case 'restart':
      return yield* replayWithFaults(state)
    case 'share':
      return { state, runCodeToShare: runCodeOf(scene, plan, run.session.nowUs, (yield* future.wait()).restUs) }
    case 'what-if': {
      const own = baselineOfPlan(scene, plan, (yield* future.wait()).restUs)
      const asks = isAttack(state) && kindOf(page).isFinished(page)
      const baseline = asks ? { ...own, whatIfs: scene.baseline.whatIfs } : own
      return { state: yield* withStops(state), whatIf: openWhatIf({ ...originOfPage(page), run }, baseline) }
    }
    default:
      return yield* onRunKey(state, key)
  }
}

/** Returns to the page if the learner has neither acted nor opened a list. */
const finish = (transition: ExperimentTransition): ExperimentTransition =>
  hasBegun(transition.state) || transition.state.list ? judge(transition) : { ...transition, leaves: 'back' }

/** While an earlier key is still being simulated, only esc is passed on. It cancels that work. */
export const onExperimentKey = (state: ExperimentState, key: PressedKey): ExperimentTransition => {
  const work = new SharedWork(onKey({ ...state, work: null }, key))
  work.advance()
  return work.result ? finish(work.result) : { state: { ...state, work } }
}

/** Returns the same state if a slice has left nothing new to show. */
export const tickExperiment = (state: ExperimentState, elapsedMs: number): ExperimentTransition => {
  const { work } = state
  if (work) {
    work.advance()
    return work.result ? finish(work.result) : { state }
  }
  const next = withTick(state, elapsedMs)
  return next === state ? { state } : finish({ state: next, ...(state.isAboutToPlay && { focus: 'stage' }) })
}

export const isKeyBoundInExperiment = ({ page, scene }: ExperimentState, id: string): boolean =>
  isFaultLetter(id) || [...offeredScreenLettersOf(page), ...scene.people.map(({ key }) => key)].includes(id)

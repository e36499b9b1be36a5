import type { Sliced } from '../../../engine/kernel/sliced.ts'
import { editState } from '../../widgets/edit-state.ts'
import type { PressedKey } from '../../widgets/keymap.ts'
import { faultGoalOf } from '../lesson/fault-keys.ts'
import { type LessonState, offeredKeyFor } from '../lesson/lesson-state.ts'
import { GOAL_IS_OPEN } from '../lesson/tasks/goal.ts'
import { kindOf } from '../lesson/tasks/kinds.ts'
import { tipsShownOf } from '../lesson/tips.ts'
import { hasWonAttack } from './act.ts'
import { type ExperimentState, type ExperimentTransition, openingUsOf } from './experiment-state.ts'
import { initialExperimentState } from './opening.ts'
import { isUnderWay, phaseOf, withStops } from './playing.ts'
import { onRunKey } from './run-keys.ts'
import { withPlan } from './undo.ts'
import { repeatAttempt } from './walk.ts'

/** On a page with a fault goal, any key that acts on the run begins the attack. So does `t` after the last tip. */
export const beginsAttack = (page: LessonState, { id, action }: PressedKey): boolean => {
  const goal = faultGoalOf(page)
  if (goal === undefined) return false
  if (action === 'tip') return !kindOf(page).isFinished(page) && tipsShownOf(page) >= goal.tips.length
  if (action === 'up' || action === 'down') return page.controls.switches.length === 0
  return action ? ['toggle-playback', 'left', 'right'].includes(action) : offeredKeyFor(page, id) !== undefined
}

function* showSolution(state: ExperimentState): Sliced<ExperimentTransition> {
  const { page, scene } = state
  const found = yield* repeatAttempt(initialExperimentState(page), scene.goal!.solution)
  if (!('state' in found)) return { state, notice: 'The solution cannot be played on this page.' }
  return {
    state: { ...(yield* withPlan(state, found.state.plan, openingUsOf(state))), isAboutToPlay: true },
    focus: 'stage',
  }
}

/** The solution follows the last tip. If the learner has acted since that tip, it is first shown again. */
function* onTipKey(state: ExperimentState): Sliced<ExperimentTransition> {
  const { page, scene, plan, planOfTip } = state
  const { id, tips } = scene.goal!
  if (page.task.kind !== 'goal' || hasWonAttack(state))
    return { state, notice: 'The goal is reached. Press enter to go on.' }
  const { tipsShown } = page.task
  const isLastTipOld = tipsShown > 0 && tipsShown === tips.length && planOfTip !== plan
  const level = isLastTipOld ? tipsShown : tipsShown + 1
  const events = [{ kind: 'tip-used', lesson: page.lesson.id, goal: id, level } as const]
  if (level > tips.length) return { ...(yield* showSolution(state)), events }
  const withTip = editState({ ...state, planOfTip: plan }, draft => {
    Object.assign(draft.page.task, { tipsShown: level })
  })
  return { state: withTip, events }
}

function* startAgain(state: ExperimentState): Sliced<ExperimentTransition> {
  const plan = { settings: state.plan.settings, acts: [], waitsUntilUs: 0 }
  return { state: yield* withStops(yield* withPlan(state, plan, openingUsOf(state))), focus: 'prose' }
}

export const enterActionInAttack = (
  state: ExperimentState,
): 'skip ahead' | 'next page' | 'play on' | 'skip the goal' => {
  if (isUnderWay(state)) return 'skip ahead'
  if (kindOf(state.page).isFinished(state.page)) return 'next page'
  const goesOn = state.plan.acts.length > 0 && ['paused', 'before repair'].includes(phaseOf(state))
  return goesOn ? 'play on' : 'skip the goal'
}

/** Null if the key does the same as in any experiment. */
export function* onAttackKey(
  state: ExperimentState,
  key: PressedKey,
  wasWarned: boolean,
): Sliced<ExperimentTransition | null> {
  switch (key.action) {
    case 'tip':
      return yield* onTipKey(state)
    case 'restart':
      return yield* startAgain(state)
    case 'previous':
      return { state, leaves: 'back', forPage: { kind: 'turn', by: -1 } }
    case 'next': {
      const action = enterActionInAttack(state)
      if (action === 'skip ahead') return null
      if (action === 'play on') return yield* onRunKey(state, { id: 'space', action: 'toggle-playback' })
      return action === 'next page' || wasWarned
        ? { state, leaves: 'back', forPage: { kind: 'turn', by: 1 } }
        : { state: { ...state, wasWarned: true }, notice: GOAL_IS_OPEN }
    }
    default:
      return null
  }
}

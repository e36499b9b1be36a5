import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import { areShallowEqual } from '../../kernel/memoize-last.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { isOutOfReach, openGoalsOf } from '../../player/direction.ts'
import { isAtFinalMoment, playStageRun } from '../../player/playback.ts'
import { createStageRun, type StageRun, withDirection } from '../../player/stage-run.ts'
import { editState } from '../edit-state.ts'
import type { ScreenTransition } from '../screen/transition.ts'
import type { Verdict } from './attempt.ts'
import { type LessonState, withTaskChanges } from './lesson-state.ts'
import { explainWrongAttempt, goalTipText } from './tips.ts'
import { isSameSetting, tryOfGoal, withTry } from './tries.ts'
import { verdictOnMissedGoal } from './verdict.ts'

export const firstOpenGoal = ({ task }: LessonState): Goal | undefined =>
  task.kind === 'goal' ? task.goals.find(({ id }) => !task.reached.includes(id)) : undefined

/** Once all goals are reached, the learner may go on playing with the last. */
export const currentGoalOf = (state: LessonState): Goal | undefined =>
  firstOpenGoal(state) ?? (state.task.kind === 'goal' ? state.task.goals.at(-1) : undefined)

/** Keeps the current tip from asking for something that has already been done. */
const refreshTip = (state: LessonState): LessonState => {
  const { task, run } = state
  const goal = firstOpenGoal(state)
  if (task.kind !== 'goal' || task.tipsShown === 0 || goal === undefined || run.playing) return state
  return withTaskChanges(state, task, {
    tipText: goalTipText(goal, task.tipsShown, state),
  })
}

const isSameRun = ({ session }: StageRun, { session: other }: StageRun): boolean =>
  session.spec === other.spec && areShallowEqual(session.commands, other.commands)

const verdictOf = (before: LessonState, state: LessonState, goal: Goal): Verdict | null => {
  const { run, controls, openingSettings, tries } = state
  const { session, direction } = run
  if (run.playing) return null
  const reached = direction.goals.findLast(candidate => isGoalReached(candidate, session))
  if (reached !== undefined && (openGoalsOf(direction, session).length === 0 || isAtFinalMoment(run)))
    return { kind: 'solved', text: reached.successExplanation ?? '' }
  const isLost = !direction.showsWholeRun && isOutOfReach(direction, session)
  if (!isLost && (run.linedUp > 0 || !isAtFinalMoment(run))) return null
  if (before.verdict?.kind === 'lost' && isSameRun(before.run, run)) return before.verdict
  // A page that opens with a result only poses the problem.
  const isOpening =
    tries.length === 0 && run.showsResult && isSameSetting(controls.switches, openingSettings, session.settings)
  return isOpening
    ? null
    : verdictOnMissedGoal(state, goal, isAtFinalMoment(run) ? explainWrongAttempt(goal, session) : null)
}

export const onGoalRunChanged = (before: LessonState, run: StageRun): ScreenTransition<LessonState> => {
  const { task, controls, lesson } = before
  const goal = currentGoalOf(before)
  if (task.kind !== 'goal' || goal === undefined) return { state: { ...before, run } }
  const { session } = run
  const isTry = controls.switches.length > 0 && isAtFinalMoment(run) && (controls.moves.length === 0 || session.canUndo)
  const state = {
    ...before,
    run,
    verdict: verdictOf(before, { ...before, run }, goal),
    tries: isTry ? withTry(before.tries, controls.switches, tryOfGoal(goal, session)) : before.tries,
  }
  const reached = task.goals.filter(({ id }) => !task.reached.includes(id)).filter(one => isGoalReached(one, session))
  if (reached.length === 0)
    return { state: run.session === before.run.session && !before.run.playing ? state : refreshTip(state) }
  return {
    state: withTaskChanges(state, task, {
      reached: [...task.reached, ...reached.map(({ id }) => id)],
      tipsShown: 0,
      tipText: null,
    }),
    events: reached.map(({ id }) => ({ kind: 'goal-reached', lesson: lesson.id, goal: id, code: session.runCode() })),
  }
}

export const showNextTip = (state: LessonState): ScreenTransition<LessonState> => {
  const { task, lesson, lab, run } = state
  if (task.kind !== 'goal') return { state, notice: 'This page has no goal, so there is no tip.' }
  const goal = firstOpenGoal(state)
  if (goal === undefined) return { state, notice: 'The goal is reached. Press enter to go on.' }
  const level = task.tipsShown + 1
  const events: NewProgressEvent[] = [
    { kind: 'tip-used', lesson: lesson.id, goal: goal.id, level: Math.min(level, goal.tips.length + 1) },
  ]
  if (level <= goal.tips.length) {
    const tipped = editState(state, draft => {
      Object.assign(draft.task, { tipsShown: level, tipText: goal.tips[level - 1] ?? null })
      if (draft.verdict) draft.verdict.text = ''
    })
    return { state: refreshTip(tipped), events }
  }
  const { settings, seed, commands } = goal.solution
  const solution = createStageRun(lab, { settings, seed, commands }, run.showsBackgroundTraffic)
  const directed = withDirection({ ...solution, script: run.script }, run.direction)
  return { state: { ...state, verdict: null, run: playStageRun(directed) }, events }
}

import type { Goal } from '../../lab/definition/tasks.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { adviceForGoal } from '../../lab/tasks/advice.ts'
import { goalPartStates } from '../../lab/tasks/goal-parts.ts'
import { explainNearMiss, WRONG_MOMENT } from '../../lab/tasks/near-miss.ts'
import { whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'
import { rewindTo } from '../../player/lab-keys.ts'
import { restartStageRun, type StageRun } from '../../player/stage-run.ts'
import type { Verdict } from './attempt.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'
import { returnToOpening } from './opening-run.ts'

const withSwitchAdvice = (text: string): string => (/\btry\b/i.test(text) ? text : `${text} Try another setting.`)

/** Judges a run that has stopped short of its goal. `mistake` is the author's explanation, if they foresaw this run. */
export const verdictOnMissedGoal = (state: LessonState, goal: Goal, mistake: string | null): Verdict | null => {
  const { session } = state.run
  const { switches, moves } = state.controls
  const whyUnreachable = whyGoalIsUnreachable(goal, session)
  const unmet = goalPartStates(goal, session).find(({ holds }) => !holds)
  const missing = unmet === undefined ? 'Not there yet.' : `This run has not met "${unmet.description}".`
  if (moves.length === 0) {
    const text = mistake ?? whyUnreachable ?? missing
    const isExploring = state.task.kind === 'goal' && state.task.reached.includes(goal.id)
    return { kind: 'lost', text: switches.length > 0 && !isExploring ? withSwitchAdvice(text) : text }
  }
  const nearMiss = explainNearMiss(goal, session)
  const reason = (nearMiss === WRONG_MOMENT ? null : nearMiss) ?? mistake ?? whyUnreachable ?? nearMiss
  const advice = adviceForGoal(goal, session, currentPageOf(state).offeredKeys)
  if (advice?.do === 'set-knob' && (reason !== null || session.canUndo))
    return { kind: whyUnreachable === null ? 'open' : 'lost', text: withSwitchAdvice(reason ?? missing) }
  // The advice knows only the author's solution, so by itself it does not prove that the learner's way fails.
  if (reason !== null && (whyUnreachable !== null || advice?.do === 'restart'))
    return { kind: 'lost', text: `${reason} Press u to go back.` }
  // Somebody who is on the way to the solution needs no remark.
  if (!session.canUndo || (reason === null && advice?.do === 'press')) return null
  return { kind: 'open', text: reason ?? missing }
}

/** Returns to the last moment at which the goal could still be reached, or else to the start. */
export const goBackToGoal = (state: LessonState, goal: Goal): { run: StageRun; notice?: string } => {
  const { run } = state
  const isPromising = (session: LabSession): boolean => {
    if (session === run.session || whyGoalIsUnreachable(goal, session) !== null) return false
    const advice = adviceForGoal(goal, session, currentPageOf(state).offeredKeys)?.do
    return (
      advice === 'press' ||
      advice === 'wait' ||
      (advice !== 'restart' && session.moves.length < run.session.moves.length)
    )
  }
  const checkpoint = run.checkpoints.findLast(isPromising)
  const back =
    checkpoint === undefined
      ? returnToOpening(currentPageOf(state), restartStageRun(run, run.session.initialSettings))
      : rewindTo(run, checkpoint)
  const undone = run.session.moves.length - back.session.moves.length
  return { run: back, ...(undone > 1 && { notice: `That took back ${undone} moves.` }) }
}

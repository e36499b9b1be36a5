// What the story alone leaves open, and what keeps an experiment from the page's goal. A key is named only if a
// simulation has shown that it helps. Undo needs none.

import type { PlayedStory } from '#/engine/faults/scene/baseline.ts'
import { isAwaitingReply } from '#/engine/kernel/operation.ts'
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { hasWorkload } from '#/engine/lab/definition/has-workload.ts'
import type { Goal } from '#/engine/lab/definition/tasks.ts'
import { verbOf } from '#/engine/lab/language/command.ts'
import type { Condition } from '#/engine/lab/language/condition.ts'
import { conditionHolds } from '#/engine/lab/run/condition-holds.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { failedPartsOf } from '#/engine/player/reasons.ts'
import { MOVE_DELAY_US } from '#/engine/player/session/move-delay.ts'
import { goalPartStates } from '#/engine/player/tasks/goal-parts.ts'
import { isPermanentlyFalse, whyGoalIsUnreachable } from '#/engine/player/tasks/unreachable-goal.ts'
import { describeOpenRequests } from '#/engine/player/under-way.ts'
import { hasWon } from '../attack.ts'
import { stepsOfAttempt } from '../attempt.ts'
import { lastingFaultsOf } from '../faults.ts'
import { logEntryOf, type TimedAct } from '../plan.ts'
import { askersOf } from '../request-keys.ts'
import { type AtRest, tryHealing, tryUntilRest } from './tries.ts'

export interface Advice {
  /** For as long as the page's goal is open. */
  readonly towardsGoal: string | null
  readonly otherwise: string | null
}

/** In the sandbox, a key of the lab may have set up the drop. */
const hasWaitingDrop = ({ scene, plan, run }: AtRest): boolean =>
  scene.sandbox
    ? run.commandLog.some(({ state, command }) => state === 'waiting' && verbOf(command.do) === 'drop')
    : plan.acts.some(act => act.kind === 'drop' && logEntryOf(act, run)?.state === 'waiting')

/** What is still to come at rest, which no line of the story tells. */
const describeUnfinished = (now: AtRest): string | null => {
  const { plan, run } = now
  if (hasWaitingDrop(now)) return 'The message that you chose will be dropped as soon as it is sent.'
  if (run.history.some(op => isAwaitingReply(op) && !hasWorkload(run.lab, op.client))) return describeOpenRequests(run)
  const act = plan.acts.at(-1)
  const askers = act ? askersOf(act, run) : []
  const isDead = askers.length > 0 && askers.every(client => run.status(client) === 'down')
  return isDead && act!.atUs >= plan.waitsUntilUs ? 'That needs a machine that is dead, so restart it first.' : null
}

/** Whether a step limits the number of requests, as "one click" does, and the run has reached that limit. */
const allowsNoRequest = (step: Condition, run: RunView): boolean =>
  step.type === 'all'
    ? step.of.some(part => allowsNoRequest(part, run))
    : step.type === 'measure' &&
      step.measure.name === 'operations' &&
      step.compare !== '>=' &&
      (run.measure(step.measure) ?? 0) >= step.number

/** Whether the goal's own solution, with its switches and its timing, would still win if it began now. */
function* solutionWins(now: AtRest, goal: Goal): Sliced<boolean> {
  const { scene, plan, run } = now
  const steps = stepsOfAttempt(scene, goal.solution)
  const acts = steps.map(
    ({ command, atUs }): TimedAct => ({
      kind: 'move',
      label: '',
      commands: [command],
      atUs: run.nowUs + MOVE_DELAY_US + Math.max(0, atUs - steps[0]!.atUs),
    }),
  )
  const turnsSwitch = Object.entries(goal.solution.settings).some(([knob, value]) => plan.settings[knob] !== value)
  const settings = turnsSwitch ? { ...plan.settings, ...goal.solution.settings } : plan.settings
  // A goal is judged at rest. Later on, one of its dead ends may come true, such as an entry's expiry.
  return hasWon(goal, (yield* tryUntilRest(now, { ...plan, settings, acts: [...plan.acts, ...acts] })).run)
}

/** The author's reason for a loss is given only if it holds under any fault. Otherwise the step is named. */
const describeLoss = (goal: Goal, run: RunView): string => {
  const deadEnd = goal.deadEnds.find(({ when, underFaults }) => underFaults && conditionHolds(when, run))
  const isRuledOut = goal.inAnyRun?.some(condition => isPermanentlyFalse(condition, run))
  const reason =
    (deadEnd?.underFaults === true ? deadEnd.because : deadEnd?.underFaults) ?? (isRuledOut && goal.whyNotInAnyRun)
  if (reason) return `The goal is lost. ${reason}`
  const [step = goal] = [...failedPartsOf(goal, run, false), ...failedPartsOf(goal, run, true)]
  return `This run can no longer meet "${step.description}" in a way that counts.`
}

/**
 * Says what keeps an experiment from a goal that was not written for faults. `otherwise` comes before a mere miss,
 * which it may explain.
 */
function* describeObstacle(now: AtRest, otherwise: string | null, rehearsal: PlayedStory): Sliced<string | null> {
  const { scene, plan, run } = now
  const { goal } = scene
  if (!goal || goal.takesFaults || scene.sandbox || hasWon(goal, run)) return otherwise
  if (goal.parts.length > 0 && goalPartStates(goal, run).every(({ holds }) => holds))
    return "The steps are met, but the goal's explanation may not hold in this run, so it does not count. Press u to go back."
  const spent = goal.parts.find(({ when }) => allowsNoRequest(when, run))
  // A failed request still counts towards the limit, so only undo helps.
  if (spent && scene.moves.length > 0 && run.history.some(({ outcome }) => outcome !== 'ok'))
    return `The step "${spent.description}" allows no further request. To try again, undo with u.`
  if (whyGoalIsUnreachable(goal, run) !== null) return `${describeLoss(goal, run)} Undo with u.`
  const moves = plan.acts.filter(({ kind }) => kind === 'move' || kind === 'request')
  if (moves.length === 0 || moves.at(-1) !== plan.acts.at(-1)) return otherwise
  const isWholeTry = moves.length >= stepsOfAttempt(scene, goal.solution).length
  const hasJustFailed = run.history.at(-1)?.outcome !== 'ok' && lastingFaultsOf(plan, run).length > 0
  if (!isWholeTry && !hasJustFailed) return otherwise
  if (yield* solutionWins(now, goal))
    return otherwise ?? (isWholeTry ? 'That has not reached the goal. Try again from here, or undo with u.' : null)
  const healed = yield* tryHealing(now, rehearsal)
  if (healed && (yield* solutionWins(healed, goal)))
    return 'A fault is in the way of the goal. Heal with h and try again, or undo with u.'
  return otherwise ?? 'That has not reached the goal. To try again, undo with u or leave with esc.'
}

export function* adviceAtRest(now: AtRest, rehearsal: PlayedStory): Sliced<Advice> {
  const otherwise = describeUnfinished(now)
  return { towardsGoal: yield* describeObstacle(now, otherwise, rehearsal), otherwise }
}

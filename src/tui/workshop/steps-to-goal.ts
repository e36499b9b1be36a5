import type { Knob } from '../../lab/definition/lab.ts'
import { settingsForEveryKnob } from '../../lab/definition/lab-spec.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { isGoalReached } from '../../lab/tasks/goal-parts.ts'
import { type TimedLabKeyPress, timedKeyPressesIn } from '../../lab/tasks/puzzle.ts'
import { whyGoalIsUnreachable } from '../../lab/tasks/unreachable-goal.ts'
import { makeMove, turnSwitch } from '../../player/lab-keys.ts'
import { isAtFinalMoment, jumpToStop } from '../../player/playback.ts'
import type { StageRun } from '../../player/stage-run.ts'
import type { PageControls } from '../lesson/page-controls.ts'
import { applyRunControlAction } from '../stage/run-controls.ts'

/** A move's letter or `space`, and the run in which it is pressed. */
export interface Step {
  readonly key: string
  readonly run: StageRun
}

interface Attempt {
  readonly run: StageRun
  readonly steps: readonly Step[]
}

const MAX_SPACES = 6
const MAX_ATTEMPTS = 200

const wantedValueOf = ({ name }: Knob, { session }: StageRun, { solution }: Goal): string | undefined =>
  settingsForEveryKnob(session.lab, solution.settings)[name]

const isSetForGoal = (knob: Knob, run: StageRun, goal: Goal): boolean =>
  run.session.initialSettings[knob.name] === wantedValueOf(knob, run, goal)

/** How to set each switch that differs from the goal's solution, as in `m until it says "five"`. */
export const describeSwitchesToSet = (run: StageRun, { switches }: PageControls, goal: Goal): readonly string[] =>
  switches
    .filter(knob => !isSetForGoal(knob, run, goal))
    .map(knob => {
      const wanted = knob.values.find(({ name }) => name === wantedValueOf(knob, run, goal))
      return `${knob.key} until it says "${wanted?.label}"`
    })

const press = ({ run, steps }: Attempt, key: string): Attempt => {
  const pressed = key === 'space' ? applyRunControlAction(run, 'toggle-playback') : makeMove(run, key)
  const isRefused = pressed.notice !== undefined
  return { run: jumpToStop(pressed.run), steps: isRefused ? steps : [...steps, { key, run }] }
}

/** Makes the moves, and between two of them passes the stops that come before the solution makes the second. */
const imitate = (start: Attempt, moves: readonly TimedLabKeyPress[]): Attempt =>
  moves.reduce((before, { key, atUs }, index) => {
    const pauseUs = (moves[index + 1]?.atUs ?? atUs) - atUs
    let attempt = press(before, key)
    while (pauseUs > 0 && !isAtFinalMoment(attempt.run)) {
      const next = press(attempt, 'space')
      const { nowUs, eventCount } = next.run.session
      const isTooLate = attempt.run.linedUp === 0 && nowUs > before.run.session.nowUs + pauseUs
      if (isTooLate || eventCount === attempt.run.session.eventCount) break
      attempt = next
    }
    return attempt
  }, start)

/** Makes the moves in their order, with as few presses of space between them as possible. */
const search = (start: Attempt, moves: readonly TimedLabKeyPress[], goal: Goal): readonly Step[] | null => {
  const queue = [{ before: start, made: 0, spaces: 0 }]
  for (const [index, { before, made, spaces }] of queue.entries()) {
    if (index === MAX_ATTEMPTS) break
    let attempt = spaces === 0 ? before : press(before, 'space')
    for (let next = made; ; next++) {
      if (isGoalReached(goal, attempt.run.session)) return attempt.steps
      if (whyGoalIsUnreachable(goal, attempt.run.session) !== null) break
      if (spaces < MAX_SPACES) queue.push({ before: attempt, made: next, spaces: spaces + 1 })
      if (next === moves.length) break
      attempt = press(attempt, moves[next]!.key)
    }
  }
  return null
}

/**
 * The keys that reach a goal once its switches are set. Each is pressed while time stands still. Null if the run's
 * stops offer no way.
 */
export const stepsToGoal = (from: StageRun, controls: PageControls, goal: Goal): readonly Step[] | null => {
  let run = from
  for (const knob of controls.switches) while (!isSetForGoal(knob, run, goal)) run = turnSwitch(run, knob, 1)
  // The result of a switch shows at once, so there is nothing to simulate.
  if (run !== from && controls.moves.length === 0) return []
  const start = { run: jumpToStop(run), steps: [] }
  if (isGoalReached(goal, start.run.session)) return []
  const all = timedKeyPressesIn(goal.solution.commands).filter(({ key }) => controls.moves.includes(key))
  // A page's script, or the run that it inherits, may have some of the moves already.
  const left = timedKeyPressesIn(run.session.commands).reduce((moves, made) => {
    const index = moves.findIndex(({ key }) => key === made.key)
    return moves.filter((_, other) => other !== index)
  }, all)
  for (const moves of left.length < all.length ? [left, all] : [all]) {
    const steps = search(imitate(start, moves), [], goal) ?? search(start, moves, goal)
    if (steps !== null) return steps
  }
  return null
}

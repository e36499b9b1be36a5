import { settingsForEveryKnob } from '../../../src/lab/definition/lab-spec.ts'
import { isGoalReached } from '../../../src/lab/tasks/goal-parts.ts'
import { timedKeyPressesIn } from '../../../src/lab/tasks/puzzle.ts'
import { isAtFinalMoment } from '../../../src/tui/stage/playback.ts'

const MAX_WAITS = 5

const arrive = trial => (trial.lesson.run.playing ? trial.press('enter') : trial)

/** `wait` lets time pass to the next stop. Any other step is a key. */
export const takeStep = (trial, step) => (step === 'wait' ? arrive(trial).press('space') : trial.press(step))

const switchSteps = ({ controls, run: { session } }, { solution }) => {
  const wanted = settingsForEveryKnob(session.lab, solution.settings)
  return controls.switches.flatMap(({ name, key, values }) => {
    const [from, to] = [session.settings[name], wanted[name]].map(value => values.findIndex(one => one.name === value))
    return Array((to - from + values.length) % values.length).fill(key)
  })
}

const movesOf = ({ controls, run }, { solution }) => {
  const scripted = run.script.map(command => JSON.stringify(command))
  const own = solution.commands.filter(command => !scripted.includes(JSON.stringify(command)))
  return timedKeyPressesIn(own).filter(({ key }) => controls.moves.includes(key))
}

/** Waits, before each move, for the stops that come before the solution makes it. This is usually the way. */
const imitate = (trial, goal, moves) => {
  const steps = []
  const nowUs = () => arrive(trial).lesson.run.session.nowUs
  let lastMove = null
  for (const { key, atUs } of moves) {
    const dueUs = lastMove && lastMove.madeUs + atUs - lastMove.atUs
    while (lastMove && atUs > lastMove.atUs && !isAtFinalMoment(arrive(trial).lesson.run)) {
      const { model } = trial
      takeStep(trial, 'wait')
      if (nowUs() <= dueUs || (steps.at(-1) !== 'wait' && model.screens.at(-1).state.run.linedUp > 0))
        steps.push('wait')
      else {
        trial.model = model
        break
      }
    }
    lastMove = { atUs, madeUs: nowUs() }
    steps.push(key)
    trial.press(key)
  }
  const end = search(trial, goal, [], MAX_WAITS)
  return end && [...steps, ...end]
}

/** Tries every way of spreading at most `waits` waits over the gaps between the moves. */
const search = (trial, goal, moves, waits) => {
  const { model } = arrive(trial)
  const { run, verdict } = trial.lesson
  if (moves.length === 0 && isGoalReached(goal, run.session)) return []
  if (verdict && isAtFinalMoment(run) && run.forecast.end === 'lost') return null
  const [move, ...later] = moves
  const afterMove = move && search(trial.press(move), goal, later, waits)
  if (afterMove) return [move, ...afterMove]
  trial.model = model
  if (waits === 0 || (verdict?.kind === 'lost' && run.session.canUndo)) return null
  const afterWait = search(takeStep(trial, 'wait'), goal, moves, waits - 1)
  return afterWait && ['wait', ...afterWait]
}

/**
 * The switches, moves and waits with which a goal of the open page is reached, without ever stepping through the run.
 * Null if the stops offer no way. The trial is left as it was, apart from its saved events.
 */
export const stepsToGoal = (trial, goal) => {
  const { model } = trial
  const turns = switchSteps(trial.lesson, goal)
  const moves = movesOf(trial.lesson, goal)
  for (const key of turns) trial.press(key)
  const turned = trial.model
  let rest = imitate(trial, goal, moves)
  for (let waits = 1; rest === null && waits <= MAX_WAITS; waits++) {
    trial.model = turned
    rest = search(
      trial,
      goal,
      moves.map(({ key }) => key),
      waits,
    )
  }
  trial.model = model
  return rest && [...turns, ...rest]
}

/** Solves the page's puzzle or its first open goal with the keys of the solution. */
export const solveByKeys = trial => {
  const { task } = trial.lesson
  const goal = task.kind === 'puzzle' ? task.puzzle : task.goals.find(({ id }) => !task.reached.includes(id))
  const saved = trial.events.length
  const steps = task.puzzle?.kind === 'hold' ? [...switchSteps(trial.lesson, goal), 'wait'] : stepsToGoal(trial, goal)
  if (steps === null) throw new Error(`the stops offer no way to "${goal.description}"`)
  trial.forgetEventsSince(saved)
  for (const step of steps) takeStep(trial, step)
  return arrive(trial)
}

import { runToCompletion } from '../../../src/check/interruptible-computation.ts'
import { keysOf } from '../../../src/player/search.ts'
import { solutionOf } from '../../../src/player/ways.ts'
import { gameOf } from '../../../src/tui/lesson/page-game.ts'

export const arrive = trial => (trial.lesson.run.playing ? trial.press('enter') : trial)

/** `wait` lets time pass to the next stop. Any other step is a key. */
export const takeStep = (trial, step) => (step === 'wait' ? arrive(trial).press('space') : trial.press(step))

/** The switches, moves and waits that reach a goal of the open page from stop to stop. Null if the stops offer no way. */
export const stepsToGoal = ({ lesson }, goal) => {
  const path = runToCompletion(solutionOf({ ...gameOf(lesson, goal), opening: lesson.run }).wait())
  return path && !keysOf(path).includes('right') ? keysOf(path).map(key => (key === 'space' ? 'wait' : key)) : null
}

/** Solves the page's puzzle or its first open goal with the keys of the solution. */
export const solveByKeys = trial => {
  const { task } = trial.lesson
  const goal = task.kind === 'puzzle' ? task.puzzle : task.goals.find(({ id }) => !task.reached.includes(id))
  const steps = stepsToGoal(trial, goal)
  if (steps === null) throw new Error(`the stops offer no way to "${goal.description}"`)
  for (const step of steps) takeStep(trial, step)
  return arrive(trial)
}

import { settingsForEveryKnob } from '../../../src/lab/definition/lab-spec.ts'
import { stepsToGoal as findSteps } from '../../../src/tui/workshop/steps-to-goal.ts'

export const arrive = trial => (trial.lesson.run.playing ? trial.press('enter') : trial)

/** `wait` lets time pass to the next stop. Any other step is a key. */
export const takeStep = (trial, step) => (step === 'wait' ? arrive(trial).press('space') : trial.press(step))

const switchSteps = ({ controls, run: { session } }, { solution }) => {
  const wanted = settingsForEveryKnob(session.lab, solution.settings)
  return controls.switches.flatMap(({ name, key, values }) => {
    const [from, to] = [session.settings[name], wanted[name]].map(value => values.findIndex(one => one.name === value))
    return Array((to - from + values.length) % values.length).fill(key)
  })
}

/** The switches, moves and waits that reach a goal of the open page from stop to stop. Null if the stops offer no way. */
export const stepsToGoal = ({ lesson }, goal) => {
  const keys = findSteps(lesson.run, lesson.controls, goal)?.map(({ key }) => (key === 'space' ? 'wait' : key))
  return keys ? [...switchSteps(lesson, goal), ...keys] : null
}

/** Solves the page's puzzle or its first open goal with the keys of the solution. */
export const solveByKeys = trial => {
  const { task } = trial.lesson
  const goal = task.kind === 'puzzle' ? task.puzzle : task.goals.find(({ id }) => !task.reached.includes(id))
  const steps = task.puzzle?.kind === 'hold' ? [...switchSteps(trial.lesson, goal), 'wait'] : stepsToGoal(trial, goal)
  if (steps === null) throw new Error(`the stops offer no way to "${goal.description}"`)
  for (const step of steps) takeStep(trial, step)
  return arrive(trial)
}

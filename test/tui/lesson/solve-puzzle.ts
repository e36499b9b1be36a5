import { timedKeyPressesIn } from '../../../src/lab/tasks/puzzle.ts'
import type { Trial } from '../app/trial.ts'

/** Solves the puzzle on the screen with the keys of its solution. */
export const solvePuzzle = (trial: Trial): Trial => {
  const { task } = trial.lesson
  if (task.kind !== 'puzzle') throw new Error(`the page is ${task.kind}`)
  const { settings, commands } = task.puzzle.solution
  const session = () => trial.lesson.run.session
  for (const { name, key, values } of task.lab.knobs)
    for (const _ of values) if (key && name in settings && session().settings[name] !== settings[name]) trial.press(key)
  const run = () => (trial.lesson.run.playing ? trial : trial.press('space'))
  let lastUs = session().nowUs
  for (const { key, atUs } of timedKeyPressesIn(commands)) {
    const dueUs = session().nowUs + atUs - lastUs
    if (atUs > lastUs) run().play(() => session().nowUs >= dueUs)
    trial.press(key)
    lastUs = atUs
  }
  return run().play(() => trial.events.some(({ kind }) => kind === 'puzzle-solved') && task.fewestMoves === null)
}

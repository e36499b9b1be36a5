import type { GoalAdvice } from '../../../src/lab/tasks/advice.ts'
import type { Trial } from '../app/trial.ts'

const MAX_STEPS = 200

/** Presses the keys that a tip asks for. Whoever waits for a sentence that is no stop steps to it. */
export const follow = (trial: Trial, advice: GoalAdvice): void => {
  if (advice.do === 'set-knob') trial.press(Array.from({ length: advice.times }, () => advice.key).join(' '))
  else if (advice.do === 'restart') trial.press('!')
  else if (advice.do === 'wait' || advice.when === 'later') trial.press('space')
  else if (advice.when === 'now') trial.press(advice.key)
  else {
    const { afterLine } = advice.when
    const { eventCount } = trial.lesson.run.session
    const isThere = () =>
      trial.lesson.run.session.story.some(({ index, text }) => index >= eventCount && text === afterLine)
    while (trial.lesson.chosenRow < trial.lesson.controls.switches.length) trial.press('down')
    for (let step = 0; step < MAX_STEPS && !isThere(); step++) trial.press('right')
    trial.press(advice.key)
  }
  if (trial.lesson.run.playing) trial.press('enter')
}

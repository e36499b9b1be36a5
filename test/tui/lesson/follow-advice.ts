import type { GoalAdvice } from '../../../src/lab/tasks/advice.ts'
import type { Trial } from '../app/trial.ts'

/** Presses the keys that a tip asks for. */
export const follow = (trial: Trial, advice: GoalAdvice): void => {
  const { run } = trial.lesson
  if (advice.do === 'set-knob') trial.press(Array.from({ length: advice.times }, () => advice.key).join(' '))
  else if (advice.do === 'restart') trial.press('!')
  else if (advice.do === 'wait' || advice.when !== 'now') {
    const told = advice.do === 'press' && typeof advice.when === 'object' ? advice.when.afterLine : null
    const isThere = (): boolean => trial.lesson.run.story.slice(run.story.length).some(one => one.text === told)
    trial.press('space').play(isThere)
    if (trial.lesson.run.playing) trial.press('space')
    if (isThere() && advice.do === 'press') trial.press(advice.key)
  } else trial.press(advice.key)
}

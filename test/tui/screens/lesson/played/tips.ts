import { expect, it } from 'vitest'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { wayOnOf } from '#/engine/player/ways.ts'
import { gameOf } from '#/tui/screens/lesson/lesson-state.ts'
import { describeNextStep, searchForTip, tipOf } from '#/tui/screens/lesson/tips.ts'
import { bundledCourse } from '../../../../support/bundled-course.ts'
import { sample } from '../../../../support/sample.ts'
import { Trial } from '../../../app/trial.ts'
import { setSwitch } from '../set-switch.ts'
import { arrive, pressOwnKey, wanderingKeys } from '../solve-by-keys.ts'

/** Does what a tip says, as it is written. */
const follow = (trial, tip) => {
  if (tip.startsWith('Set ')) return setSwitch(trial, tip.slice('Set '.length, -1))
  if (/, then \d\.$/.test(tip)) return arrive(trial.press(`${tip['Press '.length]} ${tip.at(-2)}`))
  const [, key, times] = /^(?:It is easier.*)?Press (space|\S)(?: (twice|\w+ times))?/.exec(tip)
  const count = { twice: 2, 'three times': 3, 'four times': 4 }[times] ?? 1
  for (let presses = 0; presses < count; presses++) arrive(trial.press(key))
}

export const testTips = (id, pages) =>
  it('after random keys, following the last tip wins', () => {
    const failed = []
    for (const { page } of sample(pages, 2, id)) {
      const trial = new Trial(bundledCourse).openPage(id, page).press('t t t')
      const isWon = () => trial.events.some(({ kind }) => kind === 'goal-reached' || kind === 'puzzle-solved')
      const keys = wanderingKeys(trial.lesson, `${id} ${page}`)
      for (const key of keys) {
        arrive(pressOwnKey(trial, key))
        // A fault that is refused leaves its list open.
        if (trial.screen.state.list) trial.press('escape')
      }
      const tips = []
      // The tips of a goal that takes faults are only written, and lead to its solution.
      if (gameOf(trial.lesson).goal.takesFaults) {
        for (let presses = 0; presses < 2 && !isWon(); presses++) arrive(trial.press('t'))
        for (let stops = 0; stops < 4 && !isWon(); stops++) arrive(trial.press('space'))
        if (!isWon()) failed.push(`${page}, after ${keys.join(' ')}: the solution does not win`)
        continue
      }
      while (tips.length < 20 && !isWon()) {
        // Back at the opening the author's own words are shown, which a test cannot follow.
        const search = wayOnOf(gameOf(trial.lesson), trial.lesson.run)
        tips.push(
          searchForTip(trial.lesson)
            ? tipOf(trial.lesson)
            : describeNextStep(runToCompletion(search.wait()), trial.lesson),
        )
        follow(trial, tips.at(-1))
      }
      if (!isWon()) failed.push(`${page}, after ${keys.join(' ')}: ${tips.join(' ')}`)
    }
    expect(failed).toEqual([])
  })

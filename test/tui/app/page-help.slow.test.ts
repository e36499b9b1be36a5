import { expect, it } from 'vitest'
import { keyScopesOf } from '../../../src/tui/app/current-screen.ts'
import { updateApp } from '../../../src/tui/app/update.ts'
import { isActionAvailable } from '../../../src/tui/screens/lesson/page-actions.ts'
import { keymap } from '../../../src/tui/widgets/keymap.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { keyMessage, Trial } from './trial.ts'

const REFUSAL = /does nothing here|Answer first|no tip|nothing to change|no run|first:/

it.each(['start/one-click', 'cap/misconceptions', 'base/acid-or-base'])(
  '%s refuses no key that the help of a page lists',
  id => {
    const refusals = bundledCourse.lesson(id).pages.flatMap(({ id: page }) => {
      const { model, lesson } = new Trial(bundledCourse).openPage(id, page)
      return keymap
        .filter(
          ({ scope, action }) => keyScopesOf(model).includes(scope) && action && isActionAvailable(lesson, action),
        )
        .map(({ keys: [key] }) => `${page} ${key}: ${updateApp({ ...model, notice: null }, keyMessage(key))[0].notice}`)
        .filter(reply => REFUSAL.test(reply))
    })
    expect(refusals).toEqual([])
  },
)

it("lists none of the lab's keys that belong to other pages", () => {
  const trial = new Trial(bundledCourse, { columns: 120, rows: 40 }).openPage('cap/cp-or-ap', 'how-much-can-it-take')
  expect(trial.press('?').rows.join('\n')).not.toContain('switch:')
})

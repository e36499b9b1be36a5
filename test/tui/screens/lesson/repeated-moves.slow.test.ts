import { expect, it } from 'vitest'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Trial } from '../../app/trial.ts'

it.each(['b w b', 'w w w'])('the moves %s are judged only after all the payouts of an instant', keys => {
  const trial = new Trial(bundledCourse).openPage('base/acid-or-base', 'one-account-two-cards')
  expect(trial.press(`${keys} space`).play().rows.join('\n')).toContain('$60 paid out 3 times')
})

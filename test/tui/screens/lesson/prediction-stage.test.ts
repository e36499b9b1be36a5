import { expect, test } from 'vitest'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Trial } from '../../app/trial.ts'

test('a prediction shows the cards of its page, and no switch that another one overrides', () => {
  const screen = new Trial(bundledCourse)
    .openPage('challenges/crashed-or-slow', 'let-the-monitor-learn')
    .rows.join('\n')
  expect(screen).toContain('Let the monitor learn')
  expect(screen).toContain('what will happen')
  expect(screen).not.toContain('max ')
  expect(screen).not.toContain('timeout: 2 s')
  expect(screen).not.toContain('timeout 2.4 s')
  const onMap = new Trial(bundledCourse)
    .openPage('challenges/crashed-or-slow', 'three-fridges')
    .press('tab')
    .rows.join('\n')
  expect(onMap).toContain('max 2 s')
  expect(onMap).not.toContain('gap ')
})

import { expect, it } from 'vitest'
import { findLab } from '../../../src/course/labs/labs.ts'
import { mapOfRun } from '../../../src/tui/stage/map-of-run.ts'
import { createRunningLab } from '../../../src/tui/stage/running-lab.ts'
import { bundledCourse } from '../../support/bundled-course.ts'

it('somebody who has read a stale value is not drawn as a success', () => {
  const lab = findLab(bundledCourse, 'cap/consistency')
  const { solution } = lab.goals.find(({ id }) => id === 'stale')
  const { clients } = mapOfRun(createRunningLab(lab, solution, false, solution.untilUs))
  expect(clients.filter(({ style }) => style === 'bad').map(({ id }) => id)).toEqual(['carol'])
})

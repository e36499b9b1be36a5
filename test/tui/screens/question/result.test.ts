import { expect, it } from 'vitest'
import { readCourse } from '../../../support/read-course.ts'
import { Trial } from '../../app/trial.ts'

it('the result says which belief was behind a wrong answer, and what is true', () => {
  const trial = new Trial(readCourse('test/trial-course')).choose('quiz').choose('trial/again')
  const answer = trial.rows.find(row => row.includes('It was not carried out.')) ?? ''
  trial.press(`${/\d/.exec(answer)?.[0]} enter`)
  expect(trial.rows.join('\n')).toContain('If no answer comes, nothing was done.')
})

import { expect, it } from 'vitest'
import { repeatKeyOf, sumUpRepeats } from '../../../src/lab/story/story-lines.ts'
import { storiesOf } from '../../tui/what-if/stories.ts'

it('lines that sum up different events are not repeats of each other', () => {
  const { story } = storiesOf('start/one-click')[0].before.view
  expect(new Set(story.map(({ kind }) => kind)).size).toBeLessThan(story.length)
  const keys = story.map(line => repeatKeyOf(sumUpRepeats([line, line])))
  expect(keys).toEqual([...new Set(keys)])
})

import { expect, it } from 'vitest'
import { parseRetiredFile } from '#/course/migrations/retired-file.ts'

const parsed = text => parseRetiredFile({ file: 'retired.yaml', text })?.value

it.each(['goals:\n  - id: old\n', '{ goals: [{ id: old }] }', '{"goals":[{"id":"old"}]}'])('reads %j', text => {
  expect(parsed(text)).toEqual({ goals: [{ id: 'old' }] })
})

it('ignores a file that lists no tasks, even if it is no YAML', () => {
  expect(parsed('notes: [on old goals: none')).toBeUndefined()
})

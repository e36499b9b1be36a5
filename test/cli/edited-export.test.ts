import { expect, it } from 'vitest'
import { underlinedHeading } from '../../src/cli/plain-text.ts'
import { parseProgressFile } from '../../src/progress/journal.ts'
import { folderWith } from './folder-with.ts'
import { netsplit } from './session.ts'

const event = { v: 1, id: 'a', at: '2026-01-01T09:00:00.000Z', kind: 'lesson-finished', lesson: 'start/one-click' }

const report = (...events: readonly object[]) => {
  const folder = folderWith({ 'ada.jsonl': events.map(line => JSON.stringify(line)).join('\n') })
  return netsplit(['class', 'report', folder, '--format', 'json'])
}

it.each([
  '2026-01-01 09:00:00.000Z',
  '2026-01-01T09:00:00Z',
  '2026-01-01T09:00:00.0000000+00:00',
  '2026-01-01T14:30:00.000+05:30',
  '2026-01-01T04:00:00.000-0500',
])('an export with the time %s is read as the same instant', async at => {
  expect(parseProgressFile(JSON.stringify({ ...event, at })).records).toEqual([event])
  expect(await report({ ...event, at })).toEqual(await report(event))
})

it.each(['2026-01-01T09:00:00.000', '2026-13-01T09:00:00Z'])('the time %s is not guessed at', at => {
  expect(parseProgressFile(JSON.stringify({ ...event, at })).records).toEqual([{ ...event, at }])
})

it.each([{ kind: 'Lesson-Finished' }, { v: '1' }, { v: 2 }])('an event with %j is reported', async change => {
  const odd = { ...event, id: 'b', ...change }
  const err = expect.stringMatching(/ada\.jsonl" has 1 event that this version cannot read, .* id "b".*; update/)
  expect(await report(event, odd)).toEqual({ ...(await report(event)), err })
  expect(await report(odd)).toMatchObject({ exit: 2, out: '', err })
})

it.each([
  ['U\u0308ber', '----'],
  ['入門', '----'],
])('the heading %s of a report is underlined in its width', (text, rule) => {
  expect(underlinedHeading(text)).toBe(`${text}\n${rule}`)
})

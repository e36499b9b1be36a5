import { expect, it } from 'vitest'
import { reasonLines } from '../../../src/tui/what-if/answer-lines.ts'
import { digestOf } from '../../../src/tui/what-if/story-digest.ts'
import { netsplit } from '../../cli/session.ts'
import { answeredTrial } from './stories.ts'

const DOUBLED = ['failures/symmetric-partition', 'it-heals-again', 'duplicate(n3>n5#6)@when(sent n3>n5#6)']
const SAME = 'The rest of the story has the same events as before.'

const answerTo = (...question) => answeredTrial(...question).screen.state.answer

it.each([
  ['failures/symmetric-partition', 'it-heals-again', 'without(write(bob b B)@1020) write(bob b B)@1021', SAME],
  ['fallacies/latency', 'two-and-a-half-minutes', 'without(read(alice page)@0) read(alice page)@15001.702', SAME],
  ['cap/misconceptions', 'ap-stores-guarantee-nothing', 'without(read(carol news)@1050) read(carol news)@499', SAME],
  ['base/tunable-consistency', 'on-its-way', 'without(read(bob ticket)@1001) read(bob ticket)@1011', SAME],
  [
    'cap/cp-or-ap',
    'who-gets-the-room',
    'n5.electionTimeoutMs=100',
    'What no longer happens: "n3 agrees. n5 needs one more."',
  ],
  [...DOUBLED, 'What happens more often: "n4 agrees. n5 needs one more."'],
  [
    'fallacies/bandwidth',
    'your-turn',
    'without(link(here>there bandwidth=2000000)@1) link(here>there bandwidth=2000000)@1001',
    'What happens more often: Alice gets an answer.',
  ],
  [
    'scaling/sharding',
    'three-servers',
    'drop(router>A#5)@when(sent router>A#5)',
    'What happens less often: a new customer is served.',
  ],
])('%s, %s, after %s, says without a reason: %s', (id, page, change, sentence) => {
  const [spans] = reasonLines({ answer: { ...answerTo(id, page, change), why: null } }, 200)
  expect(spans.map(({ text }) => text).join('')).toBe(sentence)
})

it('marks only the repeat that is new, and keeps the line whole for scripts', async () => {
  const parts = answerTo(...DOUBLED).story.filter(({ line }) => line.text === 'n4 agrees. n5 needs one more.')
  expect(parts.map(({ status }) => status)).toEqual(['same', 'new'])
  const [id, page, change] = DOUBLED
  const { out } = await netsplit(['run', id, '--page', page, '--what-if', change, '--format', 'json'])
  expect(JSON.parse(out).story.filter(({ text }) => text.startsWith('n4 agrees'))).toMatchObject([
    { text: 'n4 agrees. n5 needs one more. (twice)', isNew: true },
  ])
})

it('does not sum up old repeats with new ones', () => {
  const answers = answerTo('start/one-click', 'alice-pays', 'w@6000 w@9000').story.filter(
    ({ line }) => line.kind === 'completion',
  )
  expect(answers.map(({ status }) => status)).toEqual(['same', 'new', 'new'])
  const all = answers.map(({ line }) => line)
  const { lines, newLines } = digestOf({ lines: all, newLines: new Set(all.slice(1)) }, [], 80, 2)
  expect(lines.map(one => [newLines.has(one), one.text])).toEqual([
    [false, all[0].text],
    [true, `${all[0].text} (twice)`],
  ])
})

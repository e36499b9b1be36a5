import { expect, it } from 'vitest'
import { minutesOfMainPath, sizeOfMainPath, sizeProblems } from '../../build/lesson-size/measure.ts'
import { parseTiny, tinyLesson } from '../course/tiny-lesson.ts'

const lab = tinyLesson.lab.replace(
  'knobs: { ',
  'knobs: { o: { key: o, values: { off: {}, on: { set: { store.deduplicate: true } } } }, ',
)
const playable = tinyLesson.lesson
  .replace('goal: done', 'goal: done\nkeys: w i o')
  .replace(/minutes: \d+/, 'minutes: 9')
const lessonWith = (pages: string) => parseTiny({ lab, lesson: playable + pages })
const readingPages = (count: number) => Array.from({ length: count }, (_, at) => `\n## Page ${at}\n\nText.\n`).join('')

it('counts a prediction and its answer as one page, and leaves out the story, code, "More" and optional pages', () => {
  const before = sizeOfMainPath(lessonWith(''))
  expect(before).toMatchObject({ pages: 3, pictures: ['map'] })
  const pages = `
## Code
stop: alice.write ok => She has it.

Two **wor**ds.

\`\`\`ts
const code = 1
\`\`\`

### More

Not counted.

## Deeper
optional:
start:
show: lanes

Not counted.
`
  expect(sizeOfMainPath(lessonWith(pages))).toEqual({ pages: 4, pictures: ['map'], words: before.words + 5 })
})

it('adds a minute for every 180 words of the main path', () => {
  const minutesWith = (settings, words) =>
    minutesOfMainPath(lessonWith(`\n## Long\n${settings}\n${'word '.repeat(words)}\n`))
  expect(minutesWith('', 541)).toBe(minutesWith('', 1) + 3)
  expect(minutesWith('optional:\nstart:\n', 541)).toBe(minutesOfMainPath(lessonWith('')))
})

it('accepts twelve pages, three pictures, a goal with two switches and a long answer', () => {
  const lesson = `${playable.replace('Watch.', 'word '.repeat(70))}${readingPages(8)}\n## Wide\nshow: lanes logs\n\nText.\n`
  expect(sizeProblems(parseTiny({ lab, lesson }))).toEqual([])
})

it.each([
  ['has 13 pages on the screen', playable + readingPages(10)],
  ['has 4 pictures (map, lanes, logs, tradeoff)', `${playable}\n## Wide\nshow: lanes logs tradeoff\n\nText.\n`],
  ['write "minutes: 2"', playable.replace('minutes: 9', 'minutes: 1')],
])("the check of a lesson's size reports the problem: %s", (problem, lesson) => {
  expect(sizeProblems(parseTiny({ lab, lesson }))).toEqual([expect.stringContaining(problem)])
})

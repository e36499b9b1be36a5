import { expect, it } from 'vitest'
import { minutesAtRateOf, shortFormProblems, sizeOfMainPath } from '../../build/lesson-size/measure.ts'
import { parseTiny, tinyLesson } from '../course/tiny-lesson.ts'

const lab = tinyLesson.lab.replace(
  'knobs: { ',
  'knobs: { o: { key: o, values: { off: {}, on: { set: { store.deduplicate: true } } } }, ',
)
const playable = tinyLesson.lesson.replace('goal: done', 'goal: done\nkeys: w i o')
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

it('scales the minutes by the pages that remain', () => {
  expect(minutesAtRateOf({ ...lessonWith(readingPages(6)), minutes: 12 }, lessonWith(''))).toBe(6)
})

it('accepts eleven pages, three pictures and a goal with two switches', () => {
  expect(shortFormProblems(lessonWith(`${readingPages(7)}\n## Wide\nshow: lanes logs\n\nText.\n`))).toEqual([])
})

it.each([
  ['has 12 pages on the screen', playable + readingPages(9)],
  ['has 4 pictures (map, lanes, logs, tradeoff)', `${playable}\n## Wide\nshow: lanes logs tradeoff\n\nText.\n`],
  ['has no goal page that offers two or three switches', playable.replace('w i o', 'w i')],
  ['"What did she hear?" has 41 words', playable.replace('Watch.', 'word '.repeat(41))],
])("the check of a lesson's size reports the problem: %s", (problem, lesson) => {
  expect(shortFormProblems(parseTiny({ lab, lesson }))).toEqual([expect.stringContaining(problem)])
})

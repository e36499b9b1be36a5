import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { BLOCKS, type Block, blocksIn, codeAt, placeOf } from './blocks.ts'
import { PROTOCOLS } from './protocols/all.ts'

/** These remember nothing between calls and change nothing elsewhere, so no hazard applies. A `takeaway` runs each. */
const STATELESS = [
  'challenges/debugging/in-code',
  'failures/proof-of-work/mining-in-code',
  'fallacies/behind-the-firewall/in-code',
  'fallacies/transport-cost/in-code',
  'scaling/sharding/in-code',
]

/** Every picture, in full, so that whoever reviews a new or changed one sees it here. Steps in words are no picture. */
const PICTURES: Record<string, string> = {}

/** Box drawing, blocks, shapes and arrows. */
const DRAWING = /[\u2190-\u21ff\u2500-\u25ff]/

const RUN = [...PROTOCOLS.flatMap(({ places }) => places), ...STATELESS]

const problemOf = ({ place, language, code }: Block, pictures = PICTURES): string | null => {
  // The story's checkout is there to be criticised.
  if (place.startsWith('checkout/') && language === 'python') return null
  if (language === 'ts' || language === 'sql') return RUN.includes(place) ? null : 'needs a scene in protocols/'
  if (language !== 'text') return 'has to be TypeScript, SQL or a picture'
  const lines = code.split('\n').filter(line => line.trim() !== '')
  if (lines.filter(line => DRAWING.test(line)).length * 2 <= lines.length) return 'is no drawing, so write it as code'
  return pictures[place] === code ? null : 'has to be copied into PICTURES'
}

it('every block under lessons/ is run, or is a picture', () => {
  const problems = BLOCKS.flatMap(block => (problemOf(block) === null ? [] : `${block.place} ${problemOf(block)}`))
  expect(problems).toEqual([])
})

it('every stateless block has a test', () => {
  const tested = globSync('test/course/takeaways/*.test.ts')
    .flatMap(file => [...readFileSync(file, 'utf8').matchAll(/^takeaway\(\s*'([^']+)'/gm)])
    .map(([, name]) => placeOf(name))
  expect(tested).toEqual(expect.arrayContaining(STATELESS))
})

it('no two blocks share a place, so a new one cannot pass for its tested neighbour', () => {
  expect(BLOCKS.filter(({ place, code }) => codeAt(place) !== code)).toEqual([])
})

it('no lesson shows its rule both in SQL and in TypeScript', () => {
  const lessonsWith = language =>
    new Set(BLOCKS.filter(block => block.language === language).map(({ place }) => place.split('/', 2).join('/')))
  expect([...lessonsWith('sql').intersection(lessonsWith('ts'))]).toEqual([])
})

const STEPS = 'on a write: store it\nsay OK'
const ARROWS = 'a write → store it\nstored → say OK'
const page = (text: string): string => `## Steps\n\n${text}\n`
const fenced = (language: string, code: string): string => `\`\`\`${language}\n${code}\n\`\`\``

it.each([
  ['pseudo-code', 'a/b/lesson.md', page(fenced('text', STEPS)), 'is no drawing'],
  ['pseudo-code with arrows', 'a/b/lesson.md', page(fenced('text', ARROWS)), 'PICTURES'],
  ['pseudo-code in the checkout story', 'checkout/b/lesson.md', page(fenced('text', STEPS)), 'is no drawing'],
  ['code without a test', 'a/b/lesson.md', page(fenced('ts', 'save()')), 'needs a scene'],
  ['code under "More"', 'a/b/lesson.md', page(`Text.\n\n### More\n\n${fenced('sql', 'COMMIT')}`), 'needs a scene'],
  ['another language', 'a/b/lesson.md', page(fenced('python', 'save()')), 'has to be TypeScript'],
  ['a fence of tildes', 'a/b/lesson.md', page(`~~~\n${STEPS}\n~~~`), 'has to be TypeScript'],
  ['an indented block', 'a/b/lesson.md', page('Text.\n\n    say OK'), 'has to be TypeScript'],
  ['a fence in a quote', 'a/b/lesson.md', page(fenced('text', STEPS).replaceAll(/^/gm, '> ')), 'is no drawing'],
  ['a fence before the first page', 'a/b/lesson.md', `${fenced('ts', 'save()')}\n\n${page('Text.')}`, 'has to be'],
  ['a fence in YAML', 'a/b/quiz.yaml', `why: |\n${fenced('ts', 'save()').replaceAll(/^/gm, '  ')}`, 'has to be'],
])('%s is refused', (_, file, text, problem) => {
  expect(blocksIn(file, text).map(block => problemOf(block))).toEqual([expect.stringContaining(problem)])
})

it('a picture passes only as it is listed, and listing pseudo-code does not help', () => {
  const problemIf = (code, listed) => problemOf({ place: 'a/b/c', language: 'text', code }, { 'a/b/c': listed })
  expect(problemIf('Alice ──▶ bank', 'Alice ──▶ bank')).toBeNull()
  expect(problemIf('Alice ──▶ retry', 'Alice ──▶ bank')).toContain('PICTURES')
  expect(problemIf(STEPS, STEPS)).toContain('is no drawing')
})

import { existsSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import * as z from 'zod'
import { hashOf, type Passage, readPassages } from './passages.ts'

const recordSchema = z.union([
  z.strictObject({ notAdvice: z.string().min(1) }),
  z
    .strictObject({
      tried: z
        .string()
        .regex(/\d+\.\d+/, 'name the version')
        .optional(),
      read: z.string().min(1).optional(),
      live: z.string().min(1).optional(),
      test: z.string().optional(),
      hash: z.string(),
    })
    .refine(({ tried, read }) => tried ?? read, 'say on what it was tried, or what was read'),
])

/** By file and passage. */
const recordsSchema = z.record(z.string(), z.record(z.string(), recordSchema))

const problemsOf = (passages: readonly Passage[], records: z.infer<typeof recordsSchema>): string[] => [
  ...passages.flatMap(({ file, name, text, kind }) => {
    const record = records[file]?.[name]
    const problem = (what: string) => `${file}, "${name}" ${what}`
    if (record === undefined)
      return kind === 'prose' ? [] : problem(`is new: try it, and record it with the hash ${hashOf(text)}`)
    if ('notAdvice' in record) return []
    if (record.hash !== hashOf(text)) return problem(`has changed: try it again, and record the hash ${hashOf(text)}`)
    if (kind !== 'snippet' && record.test === undefined) return []
    return existsSync(`test/course/takeaways/${record.test}.test.ts`) ? [] : problem('needs a test that runs it')
  }),
  ...Object.entries(records).flatMap(([file, byName]) =>
    Object.keys(byName)
      .filter(name => !passages.some(passage => passage.file === file && passage.name === name))
      .map(name => `${file} has no passage "${name}"`),
  ),
]

it('lessons/advice.yaml says how each piece of advice was checked, as it is worded today', () => {
  const records = recordsSchema.parse(parse(readFileSync('lessons/advice.yaml', 'utf8')))
  expect(problemsOf(readPassages(), records)).toEqual([])
})

const text = 'Set `acks=all`.'
const hash = hashOf(text)

it.each([
  ['a setting without a record', 'setting', {}, /is new/],
  ['a reworded piece', 'prose', { acks: { read: 'The manual', hash: hashOf('Set `acks=1`.') } }, /has changed/],
  ['a snippet without a test', 'snippet', { acks: { tried: 'Node 20.20', hash } }, /needs a test/],
  ['the record of a piece that was cut', 'prose', { flush: { read: 'The manual', hash } }, /no passage "flush"/],
] as const)('%s is refused', (_, kind, records, problem) => {
  expect(problemsOf([{ file: 'a.md', name: 'acks', text, kind }], { 'a.md': records })).toEqual([
    expect.stringMatching(problem),
  ])
})

it.each([{ hash }, { tried: 'Kafka', hash }, { read: '', hash }])('the record %j is refused', record => {
  expect(recordSchema.safeParse(record).success).toBe(false)
})

import { readdirSync, readFileSync } from 'node:fs'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { expect, it } from 'vitest'
import { parse } from 'yaml'

const validate = new Ajv2020({ strict: false }).compile(
  JSON.parse(readFileSync('dist/content/schema/design.json', 'utf8')),
)
const errorsOf = (text: string) => (validate(parse(text)) ? [] : validate.errors)

const examples = readdirSync('lessons/designs').map(name => readFileSync(`lessons/designs/${name}`, 'utf8'))
const inText = (file: string) => readFileSync(file, 'utf8').match(/(?<=^|`)title: [^`]*/gm)
const shipped = [
  ...examples,
  ...[
    'docs/learning/own-system.md',
    'docs/reference/design-files.md',
    'src/cli/commands/design/create-design.ts',
  ].flatMap(inText),
]

it('an editor finds no fault with any design that is shipped', () => {
  expect(shipped.length).toBeGreaterThan(8)
  for (const text of [...shipped, `${examples[0]}served: { update: 99 % }`]) expect(errorsOf(text), text).toEqual([])
})

it.each([
  ['timeoutMs: 10s', 'timeoutMs: 10 days'],
  ['workers: 100', 'workers: 100s'],
  ['kind: app', 'kind: service'],
])('an editor marks %s changed to %s', (from, to) => expect(errorsOf(examples[0].replace(from, to))).not.toEqual([]))

import { produce } from 'immer'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { rewriteYaml } from '#/design/briefs/own-design/rewrite-yaml.ts'

const rewritten = (text, change) => {
  const before = parse(text)
  const after = produce(before, draft => void change(draft))
  return rewriteYaml(text, before, after, new Map())
}

it('changes one value, and leaves comments and blank lines alone', () => {
  const text = '# The shop\nparts:\n\n  db: { copies: 1 } # for now\n'
  expect(rewritten(text, ({ parts }) => (parts.db.copies = 3))).toBe(text.replace('1', '3'))
})

it('puts a new option above the steps', () => {
  const text = 'order:\n  at: shop\n  steps:\n    - pay\n'
  expect(rewritten(text, ({ order }) => (order.retries = 2))).toBe(text.replace('  steps', '  retries: 2\n  steps'))
})

it('removes a field, and a list that has become empty', () => {
  const change = design => {
    delete design.retries
    design.accepted = []
  }
  expect(rewritten('at: shop\nretries: 2\naccepted: [crash]\n', change)).toBe('at: shop\n')
})

it('replaces an item of a list, and keeps the comments of the others', () => {
  const text = 'names:\n  - a # first\n  - b\n  - c # last\n'
  expect(rewritten(text, ({ names }) => (names[1] = 'x'))).toBe(text.replace('- b', '- x'))
})

it.each([
  ['tight braces', 'db: {copies: 1}\n', 'db: {copies: 1}\ncache: {ttlMs: 2000}\n'],
  ['padded braces', 'db: { copies: 1 }\n', 'db: { copies: 1 }\ncache: { ttlMs: 2000 }\n'],
  ['units', 'db: { failoverMs: 30s }\n', 'db: { failoverMs: 30s }\ncache: { ttlMs: 2s }\n'],
  ['JSON', '{ "db": 1 }', '{ "db": 1, "cache": { "ttlMs": 2000 } }'],
])('writes new text in the style of the file: %s', (_, text, expected) => {
  expect(rewritten(text, design => (design.cache = { ttlMs: 2000 }))).toBe(expected)
})

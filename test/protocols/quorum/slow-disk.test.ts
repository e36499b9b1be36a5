import { expect, test } from 'vitest'
import { lab, values } from './lab.ts'

test('with last write wins, replicas note a write whose coordinator lost its write counter in a crash', () => {
  const run = lab({ conflict: 'lww', w: 1 }, { syncMs: 500 }).run(1000)
  const first = run.ask('alice', 'write', 'x', 'first')
  run.run(100).crash('n1').restart('n1', 'kept').run(1000)
  const second = run.ask('alice', 'write', 'x', 'second')
  expect(values(run.run(100))).toEqual(['second', 'second', 'second'])
  expect(run.notes('applied').filter(({ node }) => node === 'n2')).toMatchObject([
    { data: { op: first, over: null } },
    { data: { op: second, over: first } },
  ])
})

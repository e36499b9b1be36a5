import { describe, expect, test } from 'vitest'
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

describe('acknowledging after the sync', () => {
  const restartAll = run => {
    for (const node of ['n1', 'n2', 'n3']) run.crash(node).restart(node, 'kept')
    return run.run(1)
  }
  const isConfirmed = run => run.history.some(({ outcome }) => outcome === 'ok')

  test.each([1, 2, 3])('with W=%i, a write is confirmed only once it survives a power cut on W replicas', w => {
    for (const waitMs of [100, 499, 505, 600]) {
      const run = lab({ w, acknowledge: 'after-sync' }, { syncMs: 500 }).run(1000)
      run.ask('alice', 'write', 'x', 'kept')
      const wasConfirmed = isConfirmed(run.run(waitMs))
      if (waitMs !== 505) expect(wasConfirmed).toBe(waitMs === 600)
      const copies = values(restartAll(run)).filter(value => value === 'kept').length
      expect(copies).toBeGreaterThanOrEqual(wasConfirmed ? w : 0)
    }
  })

  test('without it, a power cut loses a confirmed write', () => {
    const run = lab({}, { syncMs: 500 }).run(1000)
    run.ask('alice', 'write', 'x', 'lost')
    expect(isConfirmed(run.run(100))).toBe(true)
    expect(values(restartAll(run))).not.toContain('lost')
  })

  test('a write that arrives during a sync waits for the next one', () => {
    const run = lab({ acknowledge: 'after-sync' }, { syncMs: 500 }).run(1000)
    run.ask('alice', 'write', 'x', 'first')
    run.run(200).ask('bob', 'write', 'y', 'second')
    expect(run.run(600).history.map(({ outcome }) => outcome)).toEqual(['ok', 'unknown'])
    expect(run.run(400).history.map(({ outcome }) => outcome)).toEqual(['ok', 'ok'])
  })
})

import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { InputQueue } from '../../../src/tui/terminal/input-queue.ts'

/** Each key blocks the process for a millisecond. */
const slowQueue = (readiness = () => 'ready') => {
  const ids: string[] = []
  const queue = new InputQueue(({ key }) => {
    ids.push(key.id)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)
  }, readiness)
  const type = (keys: string[]) => {
    for (const id of keys) queue.add({ kind: 'key', key: { id } })
  }
  const drain = async () => {
    while (!queue.isEmpty) await nextTurn()
  }
  return { ids, type, drain }
}

const KEYS = Array.from({ length: 100 }, (_, nth) => `${nth}`)

test('keys keep their order across slices', async () => {
  const { ids, type, drain } = slowQueue()
  type(KEYS.slice(0, 70))
  await nextTurn()
  type(KEYS.slice(70))
  await drain()
  expect(ids).toEqual(KEYS)
})

test('ctrl+c overtakes the keys of its own read', async () => {
  const { ids, type, drain } = slowQueue()
  type(['a', 'b', 'ctrl+c'])
  await drain()
  expect(ids).toEqual(['ctrl+c', 'a', 'b'])
})

test('ctrl+c overtakes the keys that an earlier read has left waiting', async () => {
  const { ids, type, drain } = slowQueue()
  type(KEYS)
  await nextTurn()
  type(['ctrl+c'])
  await drain()
  expect(ids.indexOf('ctrl+c')).toBeLessThan(50)
})

test.each([
  ['opening', []],
  ['working', ['a']],
])('while the app is %s, it gets %j of one read, and the rest later', async (state, early) => {
  let readiness = state
  const { ids, type, drain } = slowQueue(() => readiness)
  type(['a', 'b'])
  await expect.poll(() => nextTurn(ids)).toEqual(early)
  readiness = 'ready'
  await drain()
  expect(ids).toEqual(['a', 'b'])
})

test('enter is dropped only if it is repeated while a screen is opening', async () => {
  let readiness = 'ready'
  const { ids, type, drain } = slowQueue(() => readiness)
  type(['enter', 'enter'])
  await drain()
  readiness = 'opening'
  type(['enter', 'enter', 'down', 'enter'])
  readiness = 'ready'
  await drain()
  expect(ids).toEqual(['enter', 'enter', 'down', 'enter'])
})

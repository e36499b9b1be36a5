import { expect, vi } from 'vitest'
import { takeaway } from './takeaway.ts'

takeaway('failures/crash', 'keeps a saved note through a crash, and refuses to read from a new disk', async load => {
  const buffered = new Map()
  let durable = new Map()
  let isComplete = true
  const disk = {
    put: async (key: string, value: string) => buffered.set(key, value),
    sync: async () => {
      durable = new Map(buffered)
    },
    get: async (key: string) => durable.get(key),
    isMarkedComplete: async () => isComplete,
  }
  await load({ disk }).write('allergy', 'nuts')
  buffered.clear()
  expect(await load({ disk }).read('allergy')).toBe('nuts')
  durable.clear()
  isComplete = false
  await expect(load({ disk }).read('allergy')).rejects.toThrow('still restoring')
})

takeaway('failures/omission', 'acknowledges a duplicate, but not a sale that it failed to store', async load => {
  const sales = new Map()
  const query = vi.fn(async (sql, [id, cents]) => {
    if (!sales.has(id)) sales.set(id, cents)
    else if (!sql.includes('ON CONFLICT DO NOTHING')) throw new Error('duplicate key')
  })
  const ack = vi.fn()
  const { onSale } = load({ db: { query } })
  const sale = { id: 'a', cents: 300 }
  query.mockRejectedValueOnce(new Error('disk full'))
  await expect(onSale(sale, ack)).rejects.toThrow('disk full')
  expect(ack).not.toHaveBeenCalled()
  await onSale(sale, ack)
  await onSale(sale, ack)
  expect([...sales]).toEqual([['a', 300]])
  expect(ack).toHaveBeenCalledTimes(2)
})

takeaway('failures/timing', 'refuses a late write once the next holder has read', async load => {
  const { FencedCounter } = load({})
  const counter = new FencedCounter()
  const first = counter.read(1)
  const second = counter.read(2)
  expect(() => counter.write(1, first + 1)).toThrow('stale fencing token')
  counter.write(2, second + 1)
  counter.write(3, counter.read(3) + 1)
  expect(counter.read(3)).toBe(2)
})

takeaway('failures/too-late', 'sheds what exceeds the limit, and recovers after failures', async load => {
  const { shed, LIMIT } = load({})
  const admitted = Promise.allSettled(
    Array.from({ length: LIMIT }, () => shed(() => Promise.reject(new Error('failed')))),
  )
  const work = vi.fn(async () => new Response('platform 1'))
  expect((await shed(work)).status).toBe(503)
  expect(work).not.toHaveBeenCalled()
  await admitted
  expect((await shed(work)).status).toBe(200)
})

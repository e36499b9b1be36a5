import { setImmediate } from 'node:timers/promises'
import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

const ids = Array.from({ length: 1200 }, (_, at) => String(at))

takeaway('fallacies/latency', 'keeps the order and the cap of ten calls when an answer is late', async load => {
  const inFlight = []
  let open = 0
  const prices = async batch => {
    inFlight.push(++open)
    await (batch[0] === '0' ? setImmediate() : Promise.resolve())
    open--
    return batch.map(Number)
  }
  expect(await load({ api: { prices } }).loadPrices(ids)).toEqual(ids.map(Number))
  expect(inFlight).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 1, 2])
})

takeaway('fallacies/latency', 'fails the load whose reply is lost, and not a concurrent one', async load => {
  const prices = async batch => {
    if (batch.includes('700')) throw new Error('timeout')
    return batch.map(Number)
  }
  const { loadPrices } = load({ api: { prices } })
  expect(await Promise.allSettled([loadPrices(ids), loadPrices(['2', '1'])])).toMatchObject([
    { status: 'rejected' },
    { value: [2, 1] },
  ])
})

takeaway('fallacies/latency', 'makes no call for an empty list', async load => {
  expect(await load({ api: { prices: expect.unreachable } }).loadPrices([])).toEqual([])
})

import { expect, it } from 'vitest'
import { candidatesFor } from '../../../src/design/changing/candidates.ts'
import { planOf } from '../../../src/design/reading/resolve-plan.ts'
import { smallDesign } from '../properties/small-design.ts'

const retriesFor = (steps: string, part: string, retries = 0) => {
  const plan = planOf(smallDesign(steps, '', `phones: { retries: ${retries} }`).written)
  const problem = { plan, part: plan.parts.get(part), requests: ['order'], blamed: [], promises: [] }
  return candidatesFor('message-lost', problem)
}

const check = (retries: number) =>
  `{ call: check, at: billing, retries: ${retries}, steps: [{ read: price, at: db, retries: 0 }] }`

it('a read is retried without a key on the call around it', () => {
  expect(retriesFor(check(0), 'db')[0].changes.map(({ set }) => set)).toEqual([{ retries: 2, timeoutMs: 200 }])
})

it.each([
  ['a call with steps of its own', check(0), 'billing'],
  ['a read and its write-back', '{ add: cart, at: db, atomic: false, retries: 0 }', 'db'],
])('%s gets no quick retries', (_, steps, part) => {
  expect(retriesFor(steps, part).map(({ says }) => says)).toEqual(['Let the clients retry, with idempotency keys'])
})

it('no retries are added where a caller or the client has some', () => {
  expect(retriesFor(check(2), 'db')).toEqual([])
  expect(retriesFor(check(0), 'db', 2)).toEqual([])
})

import { expect, it } from 'vitest'
import { applyChanges } from '#/design/changing/apply-changes.ts'
import { candidatesFor } from '#/design/changing/candidates.ts'
import { pricesOfChange } from '#/design/changing/change-prices.ts'
import { requirementsOfChange } from '#/design/changing/change-requirements.ts'
import { findStackedRetries } from '#/design/changing/compare-plans.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { smallDesign } from '../properties/small-design.ts'

const PATIENT = 'phones: { retries: 0, timeoutMs: 2min }'

/** The candidate that has these words, with what it does to the design. */
const tryOut = (words, mechanism, part, steps, settings = PATIENT, rule = '') => {
  const { written, promises } = smallDesign(steps, rule, settings)
  const plan = planOf(written)
  const problem = { plan, part: plan.parts.get(part), requests: ['order'], blamed: [], promises }
  const candidate = candidatesFor(mechanism, problem).find(({ says }) => says.includes(words))
  if (candidate === undefined) return undefined
  const after = planOf(applyChanges(written, candidate.changes))
  return {
    settings: candidate.changes.map(({ set }) => set),
    timeoutOf: name => after.steps.get(`order.${name}`).timeoutMs,
    stacked: findStackedRetries(plan, after)?.name,
    prices: pricesOfChange(plan, after),
    needs: requirementsOfChange(plan, after, candidate.repeats ?? []).join(' '),
  }
}

const read = (retries = 0) => `{ read: price, at: db, retries: ${retries} }`
const check = (retries = 0, inner = read()) => `{ call: check, at: billing, retries: ${retries}, steps: [${inner}] }`

it('a read is retried without a key on the call around it', () => {
  expect(tryOut('Retry', 'message-lost', 'db', check()).settings).toEqual([{ retries: 2, timeoutMs: 200 }])
})

it.each(['db', 'billing'])('a read and its write-back get no retries at %s', part => {
  const steps = check(0, '{ add: cart, at: db, atomic: false, retries: 0 }')
  expect(tryOut('Retry', 'message-lost', part, steps)).toBeUndefined()
})

it.each([
  ['retry at another', 'billing', check(), 2, 'check'],
  ['retry at another', 'billing', check(0, read(1)), 0, 'price'],
  ['retry at another', 'api', check(1), 0, 'check'],
  ['Retry', 'db', check(2), 0, 'price'],
  ['Retry', 'db', check(), 2, 'price'],
  ['Retry', 'db', check(1, read(1)), 0, 'price'],
  ['clients retry', 'db', check(2), 0, 'check'],
  ['clients retry', 'bank', '{ call: charge, at: bank, retries: 1 }', 0, 'charge'],
  ['clients retry', 'db', '{ transaction: [{ save: order, at: db }] }', 0, 'commit'],
])('"%s" for %s stacks retries in %s, with %i at the client', (words, part, steps, retries, name) => {
  expect(tryOut(words, 'machine-down', part, steps, `phones: { retries: ${retries} }`).stacked).toBe(name)
})

it.each([
  ['retry at another', 'billing', `${check()}, ${read(2)}`],
  ['retry at another', 'billing', check(1, read(1))],
  ['clients retry', 'api', `{ enqueue: jobs }, ${read(2)}`],
  ['clients retry', 'db', '{ transaction: [{ save: order, at: db }], retries: 0 }'],
  ['Retry', 'db', `{ call: query, at: search, retries: 2, otherwise: [${read()}] }`],
])('"%s" for %s adds no layer of retries to another in %s', (words, part, steps) => {
  expect(tryOut(words, 'machine-down', part, steps).stacked).toBeUndefined()
})

it.each([
  ['Retry', 'message-lost'],
  ['of use without', 'no-answer'],
  ['quickly', 'long-timeout'],
  ['sooner', 'long-timeout'],
])('"%s" leaves a tenth of a timeout and all the time of inner steps, and names the new one', (words, mechanism) => {
  const around = (inner, settings = PATIENT) => {
    const call = `{ call: check, at: billing, timeoutMs: 60s, steps: [{ read: price, at: db, ${inner} }] }`
    return tryOut(words, mechanism, 'billing', `{ read: name, at: archive }, ${call}`, settings)
  }
  expect(around('retries: 0').timeoutOf('check')).toBe(6000)
  expect(around('retries: 0').prices).toEqual(['slow calls to billing now time out after 6 s'])
  expect(around('retries: 0', 'phones: { timeoutMs: 4s }').timeoutOf('check')).toBe(2000)
  expect(around('timeoutMs: 5s, retries: 3').timeoutOf('check')).toBeGreaterThan(20_000)
  expect(around('timeoutMs: 60s').timeoutOf('check')).toBe(60_000)
  expect(around('timeoutMs: 60s').prices).toEqual([])
})

it('a write that joins a transaction keeps its long timeout', () => {
  const steps = '{ save: order, at: db }, { save: line, at: db, timeoutMs: 60s }'
  const joined = tryOut('one transaction', 'gap-between-steps', 'db', steps, PATIENT, 'every: order, has: line')
  expect(joined.timeoutOf('commit')).toBe(60_000)
})

const spread = places =>
  `phones: { in: [eu] }, api: { in: [eu] }, db: { count: 3, in: [${places}] }, distances: { eu|us: 40 }`

it.each([
  ['db: { count: 2 }', '3 ms here', 'you run 1 more machine for db'],
  [spread('eu, us, us'), '80 ms here'],
  [spread('eu, eu, us'), '3 ms here, or 80 ms to the farthest replica'],
])('waiting for a replica with %s costs %s', (settings, latency, ...machines) => {
  for (const words of ['Confirm writes', 'one primary', 'a majority'])
    expect(tryOut(words, 'lost-in-failover', 'db', '{ save: order, at: db }', settings).prices).toEqual([
      ...machines,
      `writes take another round trip (${latency})`,
    ])
})

it.each([
  ['refuse a second', 'no-unique-constraint'],
  ['Retry', 'message-lost'],
])('"%s" says how to add its unique constraint to a live table', (words, mechanism) => {
  const { needs } = tryOut(words, mechanism, 'db', '{ save: order, at: db, unique: false, retries: 0 }')
  expect(needs).toMatch(/CREATE UNIQUE INDEX CONCURRENTLY with no lock_timeout.*drop the invalid index/)
})

it.each([
  ['Confirm writes', 'only-copy', 'db', '{ save: order, at: db }', '2 more machines for db'],
  ['retry at another', 'machine-down', 'billing', check(), '1 more machine for billing'],
  ['put a cache', 'slow-reads', 'db', read(), '1 more machine for db-cache'],
])('the price of "%s" names the machines that it adds', (words, mechanism, part, steps, machines) => {
  expect(tryOut(words, mechanism, part, steps).prices).toContain(`you run ${machines}`)
})

it.each([
  ['expire', 'stale-cache', 'redis', '', /^more reads reach db/],
  ['Read past', 'stale-cache', 'redis', '', /^more reads reach db/],
  ['Delete the entry', 'stale-cache', 'redis', '', /^more reads reach db/],
  ['latest', 'replica-lag', 'db', 'reads: any', /to its primary, which adds to its load$/],
  ['latest', 'stale-copy', 'db', 'reads: any, replication: leaderless', /^each read asks several machines/],
  ['Spread the reads', 'overloaded', 'db', '', /^reads from db can be stale$/],
])('the price of "%s" for %s says what becomes of the reads', (words, mechanism, part, settings, price) => {
  const steps = `{ write: price, at: db }, { read: price, at: ${part} }`
  const { prices } = tryOut(words, mechanism, part, steps, `db: { count: 3, ${settings} }`, 'freshMs: 500')
  expect(prices).toEqual([expect.stringMatching(price)])
})

it.each(['stale-copy', 'replica-lag'])('no candidate for %s leaves the reads at replicas that may lag', mechanism => {
  const { written, promises } = smallDesign(
    '{ write: price, at: redis }, { read: price, at: redis }, { read: price, at: db }',
    'seesOwn: price',
    'db: { count: 2, reads: any }',
  )
  const plan = planOf(written)
  const problem = { plan, part: plan.parts.get('db'), requests: ['order'], blamed: [], promises }
  const reads = candidatesFor(mechanism, problem).map(({ changes }) => applyChanges(written, changes).parts.db.reads)
  expect(new Set(reads)).toEqual(new Set([undefined]))
})

it('reading from the primary needs a former one to be kept out', () => {
  const steps = '{ write: price, at: db }, { read: price, at: db }'
  const { needs } = tryOut('latest', 'stale-copy', 'db', steps, 'db: { count: 2, reads: any }', 'seesOwn: price')
  expect(needs).toBe('This needs a failover that keeps reads away from the former primary.')
})

it.each([
  ['a few more deliveries', 'dead-letter', 'jobs', 'jobs delivers a failed job again after 30 s instead of 1 s'],
  ['Wait longer between', 'dead-letter', 'jobs', 'jobs delivers a failed job again after 30 s instead of 1 s'],
  ['Wait longer for', 'slow-provider', 'bank', expect.stringMatching(/phones times out after 6.+ instead of 2 s$/)],
])('the price of "%s" names the wait that it lengthens', (words, mechanism, part, price) => {
  const steps = '{ call: charge, at: bank }, { enqueue: jobs }, { call: mail, at: smtp }'
  const settings = 'bank: { takesMs: 400 }, jobs: { redeliverMs: 1s, maxDeliveries: 3 }'
  expect(tryOut(words, mechanism, part, steps, settings).prices).toEqual([price])
})

it('a quick failure says so if it drops retries', () => {
  expect(tryOut('without retries', 'long-timeout', 'db', read(2)).settings).toMatchObject([{ retries: 0 }])
  expect(tryOut('without retries', 'long-timeout', 'db', read(0))).toBeUndefined()
})

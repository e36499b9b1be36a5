import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Laboratory } from '../../../support/laboratory.ts'
import { lead, served, type Town, town } from './naming-lab.ts'

// Nodes die and come back, addresses change hands, links are cut, messages are lost and doubled.

type Fault =
  | { readonly do: 'crash' | 'restart'; readonly node: string }
  | { readonly do: 'lead'; readonly address: string; readonly node: string }
  | { readonly do: 'cut'; readonly node: string }
  | { readonly do: 'heal' }

const pods = ['n1', 'n2', 'n3'] as const
const fault: fc.Arbitrary<Fault> = fc.oneof(
  fc.record({
    do: fc.constantFrom('crash' as const, 'restart' as const),
    node: fc.constantFrom(...pods, 'names'),
  }),
  fc.record({
    do: fc.constant('lead' as const),
    address: fc.constantFrom('a1', 'a2', 'a3'),
    node: fc.constantFrom(...pods, 'mail'),
  }),
  fc.record({ do: fc.constant('cut' as const), node: fc.constantFrom(...pods, 'names') }),
  fc.record({ do: fc.constant('heal' as const) }),
)

/** A fault, and how long the next one waits: too short for a heartbeat, or long enough for several. */
type Step = { readonly fault: Fault; readonly thenMs: number }
const step: fc.Arbitrary<Step> = fc.record({ fault, thenMs: fc.constantFrom(90, 90, 6000) })

/** Does what can be done at that moment; the rest is passed over. */
const perform = (run: Laboratory, one: Fault): void => {
  if (one.do === 'lead') lead(run, one.address, one.node)
  else if (one.do === 'heal') run.attempt({ act: 'heal' })
  else if (one.do === 'cut')
    run.attempt({ act: 'cut', from: [one.node as never], to: ['app' as never, 'job' as never], oneWay: false })
  else if (one.do === 'crash') run.attempt({ act: 'crash', node: one.node as never })
  else run.attempt({ act: 'restart', node: one.node as never, disk: 'kept' })
}

const play = (setup: Town, steps: readonly Step[], seed: number): Laboratory => {
  const network = { latencyMs: { uniform: { min: 1, max: 20 } }, loss: 0.03, duplicate: 0.05 }
  const run = town({ network, seed, registry: { ttlMs: 300 }, ...setup })
  for (const { fault, thenMs } of steps) {
    for (const who of ['app', 'job']) run.ask(who, 'add', 'orders', 1)
    run.run(thenMs)
    perform(run, fault)
  }
  return run.run(1500)
}

const ways: { readonly [name: string]: Town } = {
  'fixed addresses': { app: { retries: 1 } },
  DNS: {
    app: { discovery: 'lookup', retries: 2, avoidMs: 300 },
  },
  'a registry with checks': {
    app: { discovery: 'subscription', directory: 'names', retries: 1 },
    registry: { keptBy: 'health-checks' },
    pods: { registers: 'names' },
  },
  'a balancer': { app: { addresses: ['lb'] }, balancer: { retries: 1 } },
}

const steps = fc.array(step, { minLength: 1, maxLength: 10 })
const seeds = fc.integer({ min: 1, max: 1e6 })

test.each(Object.keys(ways))('by %s: what succeeded was carried out, and what failed was not', async name => {
  await fc.assert(
    fc.property(steps, seeds, (faults, seed) => {
      const run = play(ways[name] as Town, faults, seed)
      const applied = new Set([...pods, 'mail'].flatMap(node => run.applied(node)))
      for (const { id, client, outcome } of run.history) {
        if (client !== 'app' && client !== 'job') continue
        if (outcome === 'ok') expect(applied).toContain(id)
        if (outcome === 'fail') expect(applied).not.toContain(id)
      }
    }),
    { numRuns: 25 },
  )
})

test.each(Object.keys(ways))('by %s: callers that check the name give no order to another service', async name => {
  const way = ways[name] as Town
  const looks = { verify: true, trust: ['cart=n1', 'cart=n2', 'cart=n3', 'cart=lb'] }
  const setup = { ...way, app: { ...way.app, ...looks }, balancer: { ...way.balancer, ...looks } }
  await fc.assert(
    fc.property(steps, seeds, (faults, seed) => {
      expect(served(play(setup, faults, seed), 'mail')).toBe(0)
    }),
    { numRuns: 25 },
  )
})

test('callers that do not verify the name reach the wrong service after an address is reassigned', () => {
  const faults: readonly Step[] = [
    { fault: { do: 'lead', address: 'a1', node: 'mail' }, thenMs: 90 },
    { fault: { do: 'lead', address: 'a2', node: 'mail' }, thenMs: 90 },
    ...Array.from({ length: 6 }, (): Step => ({ fault: { do: 'heal' }, thenMs: 90 })),
  ]
  for (const name of ['fixed addresses', 'DNS'])
    expect(served(play(ways[name] as Town, faults, 1), 'mail')).toBeGreaterThan(0)
})

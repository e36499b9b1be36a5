import { describe, expect, it } from 'vitest'
import { challengeOf, costOf, designOf, isWithinBudget, knownDesignsOf } from '#/design/briefs/brief.ts'
import { formatChoices } from '#/design/briefs/choices.ts'
import { drawbacksOf } from '#/design/briefs/drawbacks.ts'
import { findFix } from '#/design/briefs/find-fix.ts'
import { latencyOf } from '#/design/compiling/timing.ts'
import { AIMED_DAY } from '#/design/faults/aimed-scenario.ts'
import { after, send } from '#/design/faults/scenario.ts'
import { breachesOf } from '#/design/judging/audit.ts'
import type { DesignPlan } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { runScenario } from '#/design/running/run-scenario.ts'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { sampleUniform } from '#/engine/sim/random.ts'
import { sweepSize } from '../../support/sample.ts'
import { driveBrief, everyDesign, passesQuickly, sample, storyOf } from './brief-driver.ts'
import { expectExplained, expectMargin, winnersNearKnownDesigns } from './brief-rules.ts'

const { brief: viral, lastRound, rounds, choose, design, judge, day, explain } = driveBrief('viral')

const SHEDDING = 'servers=2 queue-limit=10 edit-server=own'
/** The three architectures that pass the last round. */
const LEASED = `${SHEDDING} cache=60s on-edit=lease replicas=standby misses=shared`
const SHORT_TTL = `${SHEDDING} cache=1s replicas=1 read-back=primary misses=shared`
const UNCACHED = `${SHEDDING} replicas=1 db-size=large read-back=primary`

describe.each(rounds)('the round %s', (_, challenge) => {
  it('is passed by known designs, with and without a cache', () => {
    const known = knownDesignsOf(challenge)
    for (const choices of known) expect(judge(formatChoices(choices), challenge).wins).toBe(true)
    expect(new Set(known.map(choices => 'cache' in designOf(viral, choices).parts)).size).toBe(2)
  })

  it('fails the winners of the round before', () => {
    const before = challenge.index === 0 ? [{}] : knownDesignsOf(challengeOf(viral, challenge.index - 1))
    for (const choices of before) expect(passesQuickly(challenge, choices)).toBe(false)
  })
})

it('turning everything on is over every budget, and fails the last round at any price', () => {
  const everythingIn = ({ decisions }) => Object.fromEntries(decisions.map(({ id, values }) => [id, values.at(-1).id]))
  for (const [, challenge] of rounds) expect(isWithinBudget(challenge, everythingIn(challenge))).toBe(false)
  expect(day('viral', formatChoices(everythingIn(lastRound))).shares[1]?.causes[0]?.mechanism).toBe('slow-replica')
})

it.each([
  'servers=2 cache=1s misses=shared replicas=1 commit=all',
  'servers=2 db-size=large replicas=1 commit=all',
  'servers=3 cache=1s misses=shared replicas=2 commit=all',
])('what wins the ticket shop loses here, even with the later remedies: %s', text => {
  for (const remedies of ['', 'queue-limit=10 edit-server=own'])
    expect(day('viral', `${text} ${remedies}`).examples[0]?.mechanism).toMatch(
      /^(slow-replica|stale-cache|overloaded)$/,
    )
})

describe('each decision matters', () => {
  const cases = [
    ['servers=1', 'viral', LEASED, 'shed', 'app'],
    ['cache=none', 'front page', LEASED, 'overloaded', 'db'],
    ['replicas=0', 'db restarts', LEASED, 'machine-down', 'db'],
    ['cache=60s', 'calm', SHORT_TTL, 'stale-cache', 'cache'],
    ['replicas=0', 'db restarts', SHORT_TTL, 'machine-down', 'db'],
    ['replicas=1', 'front page', 'servers=2 replicas=2 commit=all', 'overloaded', 'db'],
    ['replicas=1', 'replica lag', LEASED, 'replica-lag', 'db'],
    ['on-edit=keep', 'calm', LEASED, 'stale-cache', 'cache'],
    ['on-edit=delete', 'aimed faults', LEASED, 'stale-set', 'cache'],
    ['read-back=usual', 'replica lag', UNCACHED, 'replica-lag', 'db'],
    ['read-back=primary', 'viral', LEASED, 'slow-reads', 'db'],
    ['commit=primary', 'replica lag', 'servers=2 replicas=2 commit=all', 'replica-lag', 'db'],
    ['commit=all', 'replica down', UNCACHED, 'replica-missing', 'db'],
    ['commit=all', 'replica down', LEASED, 'replica-missing', 'db'],
    ['commit=all', 'viral', UNCACHED, 'slow-replica', 'db'],
    ['misses=each', 'push alert', LEASED, 'stampede', 'db'],
    ['db-size=small', 'push alert', UNCACHED, 'overloaded', 'db'],
    ['queue-limit=none', 'viral', LEASED, 'overloaded', 'app'],
    ['queue-limit=1', 'push alert', LEASED, 'shed', 'app'],
    ['edit-server=shared', 'viral', LEASED, 'shed', 'app'],
  ]

  it.each(cases)('%s fails the day "%s"', (change, title, passing, mechanism, part) => {
    expect(day(title!, passing!).passes).toBe(true)
    expect(day(title!, `${passing} ${change}`).examples[0]).toMatchObject({ mechanism, part })
  })

  it('and none is left out', () => {
    expect(new Set(cases.map(([change]) => change!.split('=')[0]))).toEqual(
      new Set(viral.decisions.map(({ id }) => id)),
    )
  })

  it('a third server serves more readers, and a shorter queue answers sooner', () => {
    const pagesOf = (change: string) => day('viral', `${LEASED} ${change}`).shares[0]!
    expect(pagesOf('servers=3').served).toBeGreaterThan(pagesOf('').served + 20)
    expect(pagesOf('queue-limit=1').slowestMs).toBeLessThan(pagesOf('').slowestMs - 300)
  })

  it('but not one that needs a cache, in a design without one', () => {
    const inert = `${UNCACHED} on-edit=lease misses=shared`
    expect(design(inert)).toEqual(design(UNCACHED))
    expect(costOf(viral, choose(inert))).toBe(costOf(viral, choose(UNCACHED)))
    expect(drawbacksOf(viral, choose(inert), viral.decisions)).toEqual(
      drawbacksOf(viral, choose(UNCACHED), viral.decisions),
    )
  })
})

it.each([
  ['a long TTL without invalidation', `${LEASED} on-edit=keep`, 'stale-cache'],
  ['the same, though authors bypass the cache', `${LEASED} on-edit=keep read-back=primary`, 'stale-cache'],
  ['authors who read from a cache with a short TTL', `${SHORT_TTL} read-back=usual`, 'stale-cache'],
  ['the same, with synchronous replicas', `${SHORT_TTL} read-back=usual commit=all`, 'stale-cache'],
  ['invalidation without leases', `${LEASED} on-edit=delete`, 'stale-set'],
  ['the same, without shared misses', `${LEASED} on-edit=delete misses=each`, 'stale-set'],
  ['the same, with a short TTL', `${LEASED} on-edit=delete cache=1s`, 'stale-set'],
  ['the same, though authors bypass the cache', `${LEASED} on-edit=delete read-back=primary`, 'stale-set'],
  ['the same, with synchronous replicas', `${LEASED} on-edit=delete replicas=1 commit=all`, 'stale-set'],
  ['leases in front of an asynchronous replica', `${LEASED} replicas=1`, 'stale-refill'],
  ['the same, though authors bypass the cache', `${LEASED} replicas=2 read-back=primary`, 'stale-refill'],
  ['authors who read from an asynchronous replica', `${UNCACHED} read-back=usual`, 'replica-lag'],
  ['the same, with two of them', `${UNCACHED} read-back=usual replicas=2 servers=3 edit-server=shared`, 'replica-lag'],
])('the aimed faults expose %s (%s)', (_, text, mechanism) => {
  expect(day('aimed faults', text).examples[0]?.mechanism).toBe(mechanism)
})

describe('a report', () => {
  it('follows a stale page back to the race that no fixed day finds', () => {
    const text = `${LEASED} on-edit=delete`
    expect(
      judge(text)
        .results.filter(({ passes }) => !passes)
        .map(({ title }) => title),
    ).toEqual(['aimed faults'])
    expect(storyOf(explain('aimed faults', text))).toMatch(
      /the answer is slow\ndb1 stores the new story\n.*delete its entry.*\nThe cache invalidates its entry\nThe cache stores the old story/,
    )
  })

  it('names the replica that hid an edit from its author', () => {
    const report = explain('aimed faults', `${UNCACHED} read-back=usual`)
    expect(storyOf(report)).toContain('db2 sends editor1 the old story, because the edit has not reached it')
    expect(report.failure?.ending).toMatch(/sees the story as it was before this edit/)
  })

  it('says whose queries kept the database busy', () => {
    const report = explain('viral', `${LEASED} read-back=primary`)
    expect(report.loads.join()).toMatch(
      /\(6 for edits and \d reads for pages through the cache\) for db1, which can handle 10/,
    )
    expect(report.failure?.lesson).toBe('challenges/containing-failure')
  })

  it('counts the misses of a stampede, which is one for each worker', () => {
    expect(storyOf(explain('push alert', `${LEASED} misses=each`))).toContain('a queue of 16 queries, mostly misses')
  })
})

it('the known designs keep a margin with seeds that the judge does not use', () => {
  for (const text of [LEASED, SHORT_TTL, UNCACHED]) expectMargin(lastRound, choose(text), [11, 12, 13])
})

it('every sampled design runs, and each failure has a story and a mechanism', () => {
  const count = sweepSize({ whole: 10, sampled: 3 })
  for (const choices of sample(everyDesign(lastRound), count)) expectExplained(lastRound, choices)
})

/** Edits and pages at random moments, while the database's answers and copies are delayed at random. */
const randomRace = (seed: number, plan: DesignPlan) => {
  const draw = (index: number, max: number) => Math.round(max * sampleUniform(seed, 2, 0, index))
  const requests = Array.from({ length: 9 }, (_, index) =>
    index < 2
      ? after(1300 + draw(index, 600), send(plan, 'edit'))
      : after(1000 + draw(index, 1200), send(plan, 'page')),
  )
  const [primary, replica] = plan.parts.get('db')!.machines
  const cache = plan.parts.get('cache')?.machines[0]
  const delay = (atMs, to, latencyMs) => after(atMs, { act: 'link', links: [[primary.id, to.id]], set: { latencyMs } })
  const lag = replica ? [delay(1, replica, draw(9, 500))] : []
  const links = Array.from({ length: cache ? 30 : 0 }, (_, index) =>
    delay(
      1500 + 50 * index,
      cache,
      draw(10 + index, 1) === 0 ? latencyOf(plan, primary, cache) : draw(50 + index, 340),
    ),
  )
  return [...lag, ...links, ...requests, after(7000, send(plan, 'page'))]
}

const breaksInRandomRaces = (text: string, runs: number) => {
  const plan = planOf(design(text))
  return Array.from({ length: runs }, (_, index) => index + 1).some(seed => {
    const run = runToCompletion(runScenario(plan, { day: AIMED_DAY, seed, cues: randomRace(seed, plan) }))
    return lastRound.promises.some(promise => breachesOf(run, promise).length > 0)
  })
}

it('no pass near a known design is cheaper than the cheapest, or is refuted by other seeds or random races', () => {
  expect(breaksInRandomRaces(`${LEASED} on-edit=delete`, 40)).toBe(true)
  const known = knownDesignsOf(lastRound)
  const winners = winnersNearKnownDesigns(lastRound)
  const distinct = new Map(winners.map(choices => [JSON.stringify(designOf(viral, choices)), choices]))
  expect(distinct.size).toBeGreaterThan(known.length)
  const seeds = [21, 22, 23].slice(0, sweepSize({ whole: 3, sampled: 1 }))
  for (const choices of distinct.values()) {
    const text = formatChoices(choices)
    expect(costOf(viral, choices)).toBeGreaterThanOrEqual(costOf(viral, known[0]!))
    expect(breaksInRandomRaces(text, 40), text).toBe(false)
    for (const title of ['push alert', 'viral']) expect(day(title, text, seeds).passes, text).toBe(true)
  }
})

it('the last tip passes the first day that fails, from any design', () => {
  const titles = [...lastRound.days, AIMED_DAY].map(({ title }) => title)
  const drawn = sample(everyDesign(lastRound), sweepSize({ whole: 3, sampled: 1 }))
  for (const choices of [choose(''), choose(`${LEASED} on-edit=delete`), ...drawn]) {
    const target = titles.findIndex(title => !day(title, formatChoices(choices)).passes)
    const fix = runToCompletion(findFix(lastRound, choices, target))!
    expect(day(titles[target]!, formatChoices(fix)).passes).toBe(true)
  }
})

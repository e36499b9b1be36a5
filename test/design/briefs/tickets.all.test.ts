import { describe, expect, it } from 'vitest'
import {
  challengeOf,
  costOf,
  designOf,
  differingDecisions,
  isWithinBudget,
  knownDesignsOf,
} from '#/design/briefs/brief.ts'
import { formatChoices } from '#/design/briefs/choices.ts'
import { findFix } from '#/design/briefs/find-fix.ts'
import { openingMsOf } from '#/design/compiling/timing.ts'
import { diagnose } from '#/design/explaining/diagnose.ts'
import { AIMED_DAY } from '#/design/faults/aimed-scenario.ts'
import { after, type Cue, send } from '#/design/faults/scenario.ts'
import { strikesAt } from '#/design/faults/strikes.ts'
import { judgeAimedFaults, judgeDay } from '#/design/judge-design.ts'
import { breachesOf } from '#/design/judging/audit.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { runScenario } from '#/design/running/run-scenario.ts'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { sweepSize } from '../../support/sample.ts'
import { everyDesign, passesQuickly, sample, storyOf } from './brief-driver.ts'
import { expectExplained, expectMargin, winnersNearKnownDesigns } from './brief-rules.ts'
import { choose, DIRECT, day, design, explain, judge, KEYS, lastRound, QUEUED, rounds, tickets } from './tickets.ts'

describe.each(rounds)('the round %s', (_, challenge) => {
  it('is passed by known designs with different parts', () => {
    const known = knownDesignsOf(challenge)
    for (const choices of known) expect(judge(formatChoices(choices), challenge).wins).toBe(true)
    expect(new Set(known.map(choices => Object.keys(designOf(tickets, choices).parts).join())).size).toBe(known.length)
    expect(known.length).toBeGreaterThan(1)
  })

  it('fails the design with everything turned on', () => {
    const everything = Object.fromEntries(challenge.decisions.map(({ id, values }) => [id, values.at(-1)!.id]))
    expect(isWithinBudget(challenge, everything)).toBe(false)
    expect(passesQuickly(challenge, everything)).toBe(false)
  })

  it('fails the winners of the round before', () => {
    const before = challenge.index === 0 ? [{}] : knownDesignsOf(challengeOf(tickets, challenge.index - 1))
    for (const choices of before) expect(passesQuickly(challenge, choices)).toBe(false)
  })
})

describe('each decision matters', () => {
  const cases = [
    ['servers', 'slow bank', DIRECT, 'servers=2'],
    ['cache', 'a sale', DIRECT, 'cache=none'],
    ['cache', 'calm', DIRECT, 'cache=10s'],
    ['db-size', 'a sale', 'servers=2 db-size=large', 'db-size=small'],
    ['retries', 'bad signal', DIRECT, 'retries=no'],
    ['phone-key', 'bad signal', DIRECT, 'phone-key=no'],
    ['bank-key', 'bad signal', DIRECT, 'bank-key=no'],
    ['bank-timeout', 'slow bank', DIRECT, 'bank-timeout=1s'],
    ['queue', 'the db burns', QUEUED, 'queue=no'],
    ['db-machines', 'the db burns', DIRECT, 'db-machines=2'],
    ['commit', 'the db burns', DIRECT, 'commit=all'],
    ['commit', 'the db burns', QUEUED, 'commit=majority'],
  ]

  it.each(cases)('%s decides the day "%s"', (_, title, passing, change) => {
    expect(day(title!, passing!).passes).toBe(true)
    expect(day(title!, `${passing} ${change}`).passes).toBe(false)
  })

  it('including the first step, which only the aimed faults decide', () => {
    const { results } = judge(`${DIRECT} first-step=charge`)
    expect(results.filter(({ passes }) => !passes).map(({ title }) => title)).toEqual(['aimed faults'])
    expect(new Set([...cases.map(([id]) => id), 'first-step'])).toEqual(new Set(tickets.decisions.map(({ id }) => id)))
  })

  it.each([
    ['a short timeout frees workers for pages', 'slow bank', `servers=1 cache=1s ${KEYS}`, 'bank-timeout=5s', 0],
    ['not retrying spares the workers', 'slow bank', 'servers=1 cache=1s bank-timeout=5s', 'retries=yes', 0],
    ['a long TTL rides out an outage', 'the db burns', 'servers=2 cache=10s', 'cache=1s', 0],
    ['asynchronous replication keeps selling', 'the db burns', `${DIRECT} commit=primary`, 'commit=all', 1],
  ])('and a value that costs no less has a day on its side: %s', (_, title, better, change, share) => {
    const servedBy = (text: string) => day(title, text, [2]).shares[share]!.served
    expect(servedBy(better)).toBeGreaterThan(servedBy(`${better} ${change}`))
  })

  it('and the large database is the cheapest way until it has to be replicated', () => {
    const sizes = rounds.map(([, challenge]) => knownDesignsOf(challenge)[0]!['db-size'])
    expect(sizes).toEqual(['large', 'large', 'large', 'small'])
  })
})

describe('a report', () => {
  it.each([DIRECT, QUEUED])('blames the missing majority of two machines, in its summary and its story: %s', text => {
    const report = explain('the db burns', `${text} db-machines=2 commit=majority`)
    expect(report.failure).toMatchObject({ mechanism: expect.stringMatching(/^No majority/), lesson: 'onward/raft' })
    for (const cause of report.figures.flatMap(({ causes }) => causes)) expect(cause).toContain('had no majority')
    expect(storyOf(report)).toContain('db1 crashes, which leaves 1 of 2 machines: no majority')
    expect(new Set(storyOf(report).match(/(?<=waiting for )the \w+/g))).toEqual(new Set(['the database']))
  })

  it('says who tries a dead machine, and why the new primary has not answered', () => {
    const story = storyOf(explain('the db burns', `${DIRECT} db-machines=2 commit=all`))
    expect(story).toMatch(/so db2 cannot confirm yet\n.*app\d tries db1, which is down/s)
  })

  it('says where a replaced machine has its old price from', () => {
    const story = storyOf(explain('the db burns', `servers=2 db-size=large ${KEYS}`))
    expect(story).toMatch(/from a backup without today's writes.*db1 sends app\d the old price/s)
  })

  it('says how much of an overload is replication', () => {
    expect(explain('the db burns', `${QUEUED} db-machines=3`).loads.join()).toMatch(
      /\([^)]*\d+ for replication[^)]*\) for db\d, which can handle 80/,
    )
  })

  it('counts an order as served by the same rule on every day, and says how long its queued steps took', () => {
    for (const title of ['slow bank', 'the db burns'])
      expect(explain(title, `${QUEUED} bank-timeout=1s`).figures[1]?.text).toMatch(
        /served \(100 %\); the slowest took [67]\.\d s with its queued steps/,
      )
  })

  it('sends a shop that is short of workers to a remedy on the board', () => {
    expect(explain('slow bank', `${DIRECT} servers=2`).failure?.lesson).toBe('scaling/queues')
  })

  it('shows that a shop without a queue depends on the patience of the phones', () => {
    expect(explain('slow bank', DIRECT).figures[1]?.remarks.join()).toMatch(/4\d served only after a timeout.*4\.5 s/)
    const slower = { title: 'slower', about: '', lastsMs: 3000, faults: [{ slow: 'bank', takesMs: 4600, forMs: 9000 }] }
    const percentOf = (text: string) =>
      runToCompletion(judgeDay(design(text), lastRound, slower, [1])).shares[1]!.percent
    expect(percentOf(QUEUED)).toBe(100)
    expect(percentOf(DIRECT)).toBeLessThan(50)
  })
})

it.each([
  ['retries without any key', `${DIRECT} phone-key=no bank-key=no`, 'retry-without-key'],
  ['a key for the bank that changes with each retry', `${DIRECT} phone-key=no`, 'retry-without-key'],
  ['a key that never reaches the bank', `${DIRECT} bank-key=no`, 'call-without-key'],
  ['a queue that takes each retry for a new order', `${QUEUED} phone-key=no`, 'retry-without-key'],
  ['a queue that redelivers a charge without a key', `${QUEUED} retries=no bank-key=no`, 'call-without-key'],
  ['charging first, with keys and retries', `${DIRECT} first-step=charge`, 'gap-between-steps'],
  ['charging first, without retries', `${DIRECT} first-step=charge retries=no`, 'gap-between-steps'],
  ['one database machine', `${DIRECT} db-machines=1`, 'only-copy'],
  ['one database machine behind a durable queue', `${QUEUED} db-machines=1`, 'only-copy'],
  ['an asynchronous replica', `${DIRECT} db-machines=2 commit=primary`, 'lost-in-failover'],
  ['two asynchronous replicas', `${DIRECT} commit=primary`, 'lost-in-failover'],
  ['an asynchronous replica behind a durable queue', `${QUEUED} commit=primary`, 'lost-in-failover'],
  ['large asynchronous replicas', `${QUEUED} db-size=large db-machines=3 commit=primary`, 'lost-in-failover'],
])('the aimed faults expose %s', (_, text, mechanism) => {
  const { examples } = runToCompletion(judgeAimedFaults(design(text), lastRound))
  expect(examples[0]?.mechanism).toBe(mechanism)
})

it('the known designs keep a margin of two points with seeds that the judge does not use', () => {
  for (const text of [QUEUED, DIRECT]) expectMargin(lastRound, choose(text), [11, 12, 13, 14])
})

it('every sampled design runs, and each failure has a story and a mechanism', () => {
  const count = sweepSize({ whole: 10, sampled: 3 })
  for (const choices of sample(everyDesign(lastRound), count)) expectExplained(lastRound, choices)
})

it('no pass near a known design is cheaper than the cheapest, or is refuted by two faults in a row', () => {
  const known = knownDesignsOf(lastRound)
  const winners = winnersNearKnownDesigns(lastRound)
  expect(winners.length).toBeGreaterThan(known.length)
  for (const choices of winners) {
    expect(costOf(tickets, choices)).toBeGreaterThanOrEqual(costOf(tickets, known[0]!))
    const plan = planOf(designOf(tickets, choices))
    const runWith = (cues: readonly Cue[]) => runToCompletion(runScenario(plan, { day: AIMED_DAY, seed: 7, cues }))
    const aim = (kinds: typeof lastRound.aimed, setUp: readonly Cue[]) => {
      const [order] = runWith(setUp).traces.values()
      return strikesAt({ plan, kinds, replacementMsOf: () => 5000 }, order!).map(({ cues }) => [...setUp, ...cues])
    }
    // Only one disk is lost, because no design here promises to survive the loss of two.
    const singles = aim(['lost-answers', 'crashes'], [after(openingMsOf(plan), send(plan, 'order'))])
    const pairs = singles.flatMap(cues => aim(lastRound.aimed, cues))
    expect(pairs.length).toBeGreaterThan(120)
    for (const cues of sample(pairs, sweepSize({ whole: 120, sampled: 30 }))) {
      const run = runWith(cues)
      const breaches = lastRound.promises
        .flatMap(promise => breachesOf(run, promise))
        .map(breach => diagnose(run, breach).mechanism)
      expect(breaches, `${formatChoices(choices)}: ${JSON.stringify(cues)}`).toEqual([])
    }
  }
})

it.each([
  ['', 1, 'a sale'],
  [`servers=2 cache=1s ${KEYS}`, 4, 'slow bank'],
  [`${DIRECT} commit=primary`, 6, 'aimed faults'],
])('the fix for "%s" passes the day that failed', (text, target, title) => {
  const fix = runToCompletion(findFix(lastRound, choose(text), target))!
  expect(differingDecisions(lastRound, choose(text), fix).length).toBeLessThanOrEqual(2)
  expect(day(title, formatChoices(fix))).toMatchObject({ title, passes: true })
})

it('the fix for a design that is only too expensive wins the round', () => {
  const fix = runToCompletion(findFix(lastRound, choose(`${DIRECT} db-size=large`), 'round'))
  expect(fix).toEqual(choose(DIRECT))
})

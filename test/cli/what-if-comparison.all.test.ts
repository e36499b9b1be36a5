import { describe, expect, it } from 'vitest'
import { compared } from './compared.ts'

describe('a goal', () => {
  it.each([
    ['challenges/releasing-safely', 'feature-flags', 'crash(lb)@2800 restart(lb)@4800', 'its check may overlook'],
    ['fallacies/administrator', 'your-turn', 'crash(cdn)@2000 restart(cdn)@7000', 'its check may overlook'],
    [
      'challenges/releasing-safely',
      'canary-deployment',
      'without(crash(recs)@when(measure calls of recs >= 10))',
      'an event that tests it',
    ],
    ['fallacies/topology', 'a-shorter-memory', 'without(crash(n2)@60000)', 'an event that tests it'],
    ['fallacies/topology', 'a-shorter-memory', 'without(crash(n2)@60000) crash(n2)@400000', 'an event that tests it'],
    ['failures/byzantine', 'a-fourth-general', 'without(honest(n3)@1200) honest(n3)@400', 'an event that tests it'],
    ['failures/crash', 'a-shared-dependency', 'restart(n3)@3530', 'an event that tests it'],
    ['failures/crash', 'who-is-dead', 'heal@1500', 'one of its steps is met at first'],
    ['cap/cp-or-ap', 'move-the-partition', 'check=off heal@10500', 'its check fits only'],
  ])('of %s %s is not called met after %s', async (lesson, page, change, reason) => {
    expect(await compared(lesson, page, change)).toContain(`is not judged, because ${reason}`)
  })

  it('fails on a limit that is exceeded, although its guard holds', async () => {
    expect(await compared('base/tunable-consistency', 'turn-the-numbers', 'n1|n4.latencyMs=150')).toContain(
      'fails on "nobody waits over 200 ms"',
    )
  })

  it('does not fail because a fresh answer has replaced a refusal', async () => {
    const text = await compared('base/eventual-consistency', 'a-limit-please', 'heal@4000')
    expect(text).toMatch(/is refused → is told 8pm.*is not judged/)
  })

  it('is judged if its fault comes later, but still in time', async () => {
    expect(
      await compared('fallacies/topology', 'a-shorter-memory', 'without(crash(n2)@60000) crash(n2)@61000'),
    ).toContain('moves": met')
  })

  it('counts a false alarm that is never taken back', async () => {
    const text = await compared(
      'challenges/crashed-or-slow',
      'your-turn',
      'without(pause(db 3000)@6900) pause(db)@6900',
    )
    expect(text).toContain('"Choose both timeouts" is not judged')
  })

  it('is judged if a request only comes later', async () => {
    const change = 'without(read(ann cartA)@1000) read(ann cartA)@1050'
    expect(await compared('base/basically-available', 'sell-without-adverts', change)).toContain('enough": met')
  })
})

describe('the length of a run', () => {
  it('grows with a longer timer', async () => {
    expect(await compared('base/acid-or-base', 'each-site-decides-alone', 'city,airport.shipMs=5000')).toMatch(
      /final balance\?: -\$20(?! →)/,
    )
  })

  it('grows until a new leader has applied what was committed', async () => {
    const text = await compared('cap/consistency', 'the-wrong-gate', 'crash(n1)@700')
    expect(text).toContain('leader at the end: Berlin → London')
    expect(text).not.toContain('→ gate 1')
  })

  it('makes no news of what would have happened anyway', async () => {
    const change = 'clock(f1 stepMs=1000)@500 clock(f1 stepMs=-1000)@10500'
    expect(await compared('challenges/crashed-or-slow', 'how-suspicious', change)).not.toMatch(/→|may not hold/)
  })

  it('adds no probes to a count of writes', async () => {
    const change = 'slow(cdn 10)@30000 slow(cdn 0)@31000'
    expect(await compared('fallacies/administrator', 'twelve-hours', change)).not.toMatch(/→|may not hold/)
  })

  it('adds no heartbeats to a count of messages', async () => {
    const change = 'link(alice|n1 loss=0.01)@400 link(alice|n1 default)@20400'
    expect(await compared('cap/partition-tolerance', 'how-often-to-compare', change)).not.toMatch(/→|may not hold/)
  })
})

describe('the comparison', () => {
  it.each([
    ['cut(n1|n2)@999 heal(n1|n2)@2999', 'your change only makes a repair, at 3.00 s'],
    ['cut(n2)@999 heal(n2)@2999', "At 3.00 s, your repair also undoes the story's own fault"],
  ])("says that %s opens the page's partition", async (change, remark) => {
    expect(await compared('cap/availability', 'cap-has-no-clock', change)).toContain(remark)
  })

  it('names the replicas that have a value, unless all do', async () => {
    expect(await compared('cap/availability', 'cap-has-no-clock', 'without(cut(n1)@500) cut(n2)@500')).toContain(
      'sold on Bath → sold on Bath and York',
    )
  })

  it('claims no sameness if the change may have overturned an answer that it cannot judge', async () => {
    const text = await compared('base/soft-state', 't1-goes-home', 'crash(office)@22000')
    expect(text).toMatch(/answer may not hold here/)
  })

  it('says from when it counts if the set-up has requests of the same crowd', async () => {
    expect(await compared('fallacies/topology', 'the-next-tenant', 'crash(n1)@900000')).toContain(
      'served from 1 s on: 179 of 179',
    )
  })

  it('says why a late fault does no harm', async () => {
    expect(await compared('fallacies/latency', 'next-door', 'crash(shop)@530')).toContain('after the story has ended')
  })

  it('lists everybody who gives up, even where the story tells of no OK', async () => {
    expect(await compared('challenges/non-determinism', 'two-guards', 'crash(n1)@280')).toMatch(
      /Alice: gets an answer → gives up Bob: gets an answer → gives up/,
    )
  })

  it('takes a request with another amount for the same request', async () => {
    const change = 'without(add(alice visitors 1)@100) add(alice visitors 2)@100'
    expect(await compared('failures/timing', 'a-door-falls-asleep', change)).toContain('Alice: is counted, later lost')
  })
})

it.each([
  [
    'cap/partition-tolerance',
    'it-refused-and-kept-its-promise',
    'heal(n1)@700',
    'still suspects that Paris and Rome are down',
  ],
  ['cap/partition-tolerance', 'it-refused-and-kept-its-promise', 'heal(n1)@700', '→ $30 on all live replicas'],
  ['cap/partition-tolerance', 'compare-the-lists', 'notes=off', 'price is gone, it turns out'],
  ['base/eventual-consistency', 'the-concert-moves', 'n1..n5.antiEntropyMs=200', 'applies the write: 1.1 s →'],
  ['challenges/logical-clocks', 'one-counter-each', 'cut(alice|bob)@11099', 'already on its way still arrives'],
  ['scaling/queues', 'a-worker-crashes', 'crash(mail)@200 restart(mail)@20200', 'Bob ×2 → Bob'],
  ['onward/raft', 'your-turn', 'crash(n1)@1039.5 restart(n1)@1059.5', 'fails on "Alice has an OK"'],
  ['cap/cp-or-ap', 'the-other-way', 'alice.timeoutMs=200', 'Alice: gets a confirmation, later lost'],
  ['challenges/debugging', 'follow-one-request', 'cut(db|west)@669', 'already on its way still arrives'],
  ['failures/byzantine', 'two-orders', 'crash(n2)@450 restart(n2)@470', 'West keeps nothing on disk'],
  ['failures/byzantine', 'no-liar-at-all', 'without(T@350)', '→ $200'],
  ['pacelc/why-it-matters', 'the-same-for-the-balance', 'carts-changed.ratePerS=50', 'number of requests is limited'],
])('%s %s explains %s with "%s"', async (lesson, page, change, explanation) => {
  expect(await compared(lesson, page, change)).toContain(explanation)
})

describe('a row that would mislead', () => {
  it.each([
    [
      'pacelc/four-quadrants',
      'and-when-the-cable-is-cut',
      'write(alice price 300)@2300.5',
      'does not ask → gets an OK, later lost',
    ],
    ['base/eventual-consistency', 'agreed-but-on-what', 'crash(n2)@3339', 'perhaps lost'],
    ['failures/symmetric-partition', 'the-cable-is-repaired', 'crash(n2)@499', 'perhaps lost'],
    ['failures/asymmetric-partition', 'the-leader-goes-deaf', 'write(alice seat)@1599', 'Bob: gives up'],
    ['fallacies/behind-the-firewall', 'who-is-asking', 'crash(orders)@199', '→ gets an error'],
    ['onward/transactions', 'a-trip-that-never-was', 'crash(hotel)@599', '→ Alice on the airline'],
  ])('is exact in %s %s after %s', async (lesson, page, change, row) => {
    expect(await compared(lesson, page, change)).toContain(row)
  })

  it.each([
    ['start/why-distribute', 'a-shop-on-television', 'rush.count=200', /: met/],
    ['challenges/containing-failure', 'it-is-only-the-reviews', 'reading.count=200', /Writes applied/],
    ['cap/consistency', 'the-wrong-gate', 'crash(n2)@649', /yes → no|fails on/],
    ['onward/game-day', 'you-break-it-first', 'write(ann cart)@9.5', /yes → no/],
  ])('is left out of %s %s after %s', async (lesson, page, change, row) => {
    expect(await compared(lesson, page, change)).not.toMatch(row)
  })
})

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { buy, fact, OWNERS, path } from './domain-lab.ts'

describe('certificates (RFC 8446, 4.4.2 and 6.2)', () => {
  test('each side checks the other, and whoever refuses names itself', () => {
    const refusesServer = path({ special: { pay: { plan: 'moment', momentH: 1 } } }).run(1100)
    expect(buy(refusesServer)).toBe('fail shop refuses pay: unknown_ca')
    // The CDN trusts both roots, so it accepts the shop. It shows the new certificate, which the shop does not trust.
    const refusesClient = path({ special: { cdn: { plan: 'dates', expandH: 1, presentH: 13, retireH: 99 } } })
    expect(buy(refusesClient.run(13_100))).toBe('fail shop refuses cdn: unknown_ca')
  })

  test('a server that does not accept the caller sends an alert, and carries nothing out', () => {
    // The shop trusts both and shows the new one; the vendor trusts the old one alone.
    const run = path({
      special: {
        cdn: { plan: 'dates', expandH: 1, presentH: 99, retireH: 99 },
        shop: { plan: 'dates', expandH: 1, presentH: 13, retireH: 99 },
      },
    }).run(13_100)
    expect(fact(run, 'shop', 'shows')).toBe('new')
    expect(buy(run)).toBe('fail pay refuses shop: unknown_ca')
    expect(run.value('pay', 'paid')).toBeUndefined()
  })

  test('all are refused when the old root has ended and nobody has moved', () => {
    const run = path({ config: { oldEndsH: 2 } })
    expect(buy(run.run(500))).toBe('ok')
    expect(buy(run.run(1000))).toBe('fail cdn refuses shop: certificate_expired')
  })

  test('a clock that runs ahead ends a certificate early', () => {
    const run = path({ config: { oldEndsH: 5 }, more: { clocks: { cdn: { offsetUs: 6_000_000 } } } })
    expect(buy(run)).toBe('fail cdn refuses shop: certificate_expired')
  })
})

describe('connections', () => {
  test('a purchase is carried out once, whatever the network copies', () => {
    const run = path({ more: { network: { duplicate: 1 } } })
    // The client's own call may be copied; between domains nothing is doubled.
    run.ask('alice', 'add', 'paid', 1)
    run.run(900)
    expect(run.sent('cdn', 'shop').filter(({ info }) => info.purpose === 'request').length).toBeGreaterThan(0)
    expect(run.applied('pay').length).toBe(
      run.trace.filter(
        ({ cause }) => cause.type === 'deliver' && cause.node === 'cdn' && cause.message.info.purpose === 'request',
      ).length,
    )
  })

  test('a lost downstream reply leaves the outcome unknown, because the purchase may have been applied', () => {
    const run = path()
    const id = run.ask('alice', 'add', 'paid', 1)
    run.dropNext(({ from, info }) => from === 'pay' && info.purpose === 'reply')
    expect(run.value('pay', 'paid')).toBe(1)
    expect(run.run(2000).operation(id).outcome).toBe('unknown')
    expect(fact(run, 'shop', 'dashboard')).toBe('red')
  })
})

describe('the rotation', () => {
  const zones = {
    cdn: { windowFromH: 2, windowToH: 5 },
    shop: { zoneH: 1 },
    pay: { zoneH: -8, windowFromH: 1, windowToH: 3 },
  }
  const plans = (plan: string, pay: object = {}) =>
    path({
      config: { plan, momentH: 26, expandH: 2, presentH: 30, retireH: 56 },
      special: { ...zones, pay: { ...zones.pay, ...pay } },
    })
  /** A purchase every hour. */
  const shop = (run: ReturnType<typeof path>, hours: number): number => {
    let lost = 0
    for (let hour = 0; hour < hours; hour += 1) {
      run.run(25)
      if (buy(run) !== 'ok') lost += 1
      run.run(25)
    }
    return lost
  }
  const all = (run: ReturnType<typeof path>, label: string) => OWNERS.map(name => fact(run, name, label))

  test('at an agreed time fails no purchase if all switch together, and fails some if one is late', () => {
    expect(shop(plans('moment'), 40)).toBe(0)
    expect(shop(plans('moment', { momentH: 33 }), 40)).toBe(7)
  })

  test('in steps loses nothing, although each has its own window', () => {
    const run = plans('dates')
    expect(shop(run, 90)).toBe(0)
    expect(all(run, 'trusts')).toEqual(['new', 'new', 'new'])
  })

  test('fails purchases if an owner misses a fixed date, but not if each step waits for evidence', () => {
    expect(shop(plans('dates', { expandH: 50 }), 80)).toBeGreaterThan(5)
    const run = plans('evidence', { expandH: 50 })
    expect(shop(run, 130)).toBe(0)
    expect(all(run, 'trusts')).toEqual(['new', 'new', 'new'])
  })

  test('that waits for evidence keeps trusting the old root while a peer still presents it', () => {
    const run = plans('evidence', { plan: 'dates', presentH: 1000 })
    expect(shop(run, 40)).toBe(0)
    expect(fact(run, 'pay', 'shows')).toBe('old')
    expect(shop(run, 60)).toBe(0)
    expect(fact(run, 'shop', 'trusts')).toBe('old+new')
  })

  test('survives a restart, because its step is on disk', () => {
    const run = plans('moment')
    shop(run, 30)
    run.crash('shop').run(10).restart('shop').run(10)
    expect(fact(run, 'shop', 'trusts')).toBe('new')
    expect(buy(run)).toBe('ok')
  })

  test('by evidence loses nothing whatever the zones, the windows and the first steps', async () => {
    const hour = fc.integer({ min: 0, max: 23 })
    const owner = fc.record({
      zoneH: fc.integer({ min: -11, max: 13 }),
      windowFromH: hour,
      expandH: fc.integer({ min: 0, max: 60 }),
    })
    await fc.assert(
      fc.property(fc.tuple(owner, owner, owner), owners => {
        const special = Object.fromEntries(
          OWNERS.map((name, at) => {
            const { windowFromH = 0, ...one } = owners[at] ?? {}
            return [name, { ...one, windowFromH, windowToH: (windowFromH + 3) % 24 }]
          }),
        )
        const run = path({ config: { plan: 'evidence', expandH: 3, quietH: 10 }, special })
        let lost = 0
        for (let at = 0; at < 70; at += 1) {
          run.run(1050)
          if (buy(run) !== 'ok') lost += 1
        }
        expect(lost).toBe(0)
        expect(all(run, 'shows')).toEqual(['new', 'new', 'new'])
      }),
      { numRuns: 15, seed: 7 },
    )
  })
})

describe('a new default', () => {
  test('refuses writes and lets reads pass, and no dashboard turns red', () => {
    const run = path({ special: { cdn: { newDefaultH: 1 } } }).run(1100)
    expect(buy(run)).toBe('fail refused by a default of cdn')
    const read = run.ask('alice', 'read', 'paid')
    expect(run.run(900).result(read)).toBe('ok')
    expect(OWNERS.map(name => fact(run, name, 'dashboard'))).toEqual(['green', 'green', 'green'])
  })

  test('in a downstream service is named in the error that the client gets', () => {
    expect(buy(path({ special: { pay: { newDefaultH: 0 } } }))).toBe('fail refused by a default of pay')
  })
})

test('a transcript: a purchase through three owners, one of whom has changed alone', async () => {
  const run = path({ config: { momentH: 2 }, special: { pay: { plan: 'moment' } } })
  buy(run)
  run.run(1200)
  buy(run)
  await expect(run.transcript).toMatchFileSnapshot('golden/domain-moment.txt')
})

test('a transcript: a new default, a probe outside and a ticket', async () => {
  const run = path({
    special: { cdn: { newDefaultH: 1, zoneH: 9, replyH: 1 } },
    duty: { probes: 'cdn', owner: 'cdn' },
  })
  run.run(5200)
  await expect(run.transcript).toMatchFileSnapshot('golden/domain-ticket.txt')
})

test.each([1, 2])('copying the world between events does not change the run under faults, seed %i', seed => {
  const network = {
    latencyMs: { uniform: { min: 1, max: 30 } },
    loss: 0.03,
    duplicate: 0.1,
    reorder: 0.2,
    reorderMs: 40,
  }
  const run = path({
    config: { plan: 'evidence', newDefaultH: 8, replyH: 1 },
    duty: { probes: 'cdn', owner: 'cdn' },
    more: { bothModes: true, network, seed },
  })
  const names = ['cdn', 'shop', 'pay', 'duty']
  for (let at = 0; at < 18; at += 1) {
    run.ask(at % 2 === 0 ? 'alice' : 'bob', at % 3 === 0 ? 'read' : 'add', 'paid', at % 3 === 0 ? null : 1)
    run.run(700)
    const who = names[(at * 7 + seed) % 4] as string
    if (at % 9 === 4) run.crash(who).run(200).restart(who)
    if (at === 10) run.cut(['pay'], ['shop'])
    if (at === 12) run.heal()
    if (at === 15) run.configure('shop', { replyH: 2 })
  }
  expect(run.differing).toEqual([])
  expect(run.history.some(({ outcome }) => outcome === 'ok')).toBe(true)
})

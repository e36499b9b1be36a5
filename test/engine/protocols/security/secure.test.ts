import { describe, expect, test } from 'vitest'
import { fact, shop, type WireSetup, wire } from './secure-lab.ts'

/** Alice pays 100 undisturbed. Gives the run and her operation. */
const paid = (setup: WireSetup) => {
  const run = wire(setup)
  const op = run.ask('alice', 'add', 'kiosk', 100)
  return { run: run.run(200), op }
}

const channels = ['none', 'box', 'any', 'checked'] as const

describe.each(channels)('over the channel "%s"', channel => {
  test.each([false, true])('a payment that nobody changes arrives once (signed: %s)', signed => {
    const { run, op } = paid({ channel, signed, bank: { freshness: 'both', policy: ['alice:add'] } })
    expect(run.operation(op).outcome).toBe('ok')
    expect(run.value('bank', 'kiosk')).toBe(100)
  })

  test('the attacker reads only what is not encrypted for somebody else', () => {
    const { run } = paid({ channel })
    const reads = fact(run, 'mallory', 'reads')
    expect(reads).toBe(channel === 'none' || channel === 'any' ? 'kiosk=100' : 'a box')
  })

  test.each([false, true])(
    'a changed amount is paid if the request can be read and is not signed (signed: %s)',
    signed => {
      const run = wire({ channel, signed })
      run.ask('mallory', 'add', 'change', 900)
      const op = run.ask('alice', 'add', 'kiosk', 100)
      run.run(1500)
      const readable = channel === 'none' || channel === 'any'
      expect(run.value('bank', 'kiosk')).toBe(readable && !signed ? 900 : undefined)
      expect(run.operation(op).outcome).toBe(readable ? (signed ? 'fail' : 'ok') : 'unknown')
    },
  )

  test('an invented request passes if callers need not sign, because encryption does not say who they are', () => {
    const run = wire({ channel })
    run.ask('mallory', 'add', 'forge', 500)
    expect(run.run(200).value('bank', 'kiosk')).toBe(500)
    const strict = wire({ channel, signed: true })
    strict.ask('mallory', 'add', 'forge', 500)
    expect(strict.run(200).value('bank', 'kiosk')).toBeUndefined()
    expect(strict.notes('refused')).toMatchObject([{ data: { reason: 'signed by somebody else' } }])
  })

  test('a signature does not stop a replay, but the sequence numbers of a verified connection do', () => {
    const { run } = paid({ channel, signed: true })
    run.ask('mallory', 'add', 'replay', 3)
    expect(run.run(200).value('bank', 'kiosk')).toBe(channel === 'checked' ? 100 : 400)
  })

  test('a nonce together with a time window rejects a replay after any delay', () => {
    for (const laterMs of [0, 900, 1100, 5000]) {
      const { run } = paid({ channel, signed: true, bank: { freshness: 'both' } })
      run.run(laterMs).ask('mallory', 'add', 'replay', 3)
      expect(run.run(200).value('bank', 'kiosk')).toBe(100)
      expect(fact(run, 'bank', 'refused')).toBe('3')
    }
  })
})

describe('freshness (RFC 4120, section 3.2.3)', () => {
  const replayed = (freshness: string, laterMs: number) => {
    const { run } = paid({ channel: 'box', signed: true, bank: { freshness, windowMs: 1000, rememberMs: 2000 } })
    run.run(laterMs).ask('mallory', 'add', 'replay', 1)
    return run.run(200).value('bank', 'kiosk')
  }

  test('a time window alone accepts a replay within the window', () => {
    expect(replayed('window', 100)).toBe(200)
    expect(replayed('window', 1200)).toBe(100)
  })

  test('a nonce cache alone accepts a replay once the nonce has expired', () => {
    expect(replayed('nonce', 100)).toBe(100)
    expect(replayed('nonce', 2500)).toBe(200)
  })

  test('both together leave a gap if the window is wider than the memory', () => {
    const { run } = paid({
      channel: 'box',
      signed: true,
      bank: { freshness: 'both', windowMs: 5000, rememberMs: 2000 },
    })
    run.run(3000).ask('mallory', 'add', 'replay', 1)
    expect(run.run(200).value('bank', 'kiosk')).toBe(200)
  })

  test('the nonces seen survive a crash', () => {
    const { run } = paid({ channel: 'box', signed: true, bank: { freshness: 'both' } })
    run.crash('bank').restart('bank').run(10)
    run.ask('mallory', 'add', 'replay', 1)
    expect(run.run(200).value('bank', 'kiosk')).toBe(100)
  })

  test('a caller whose clock is wrong by more than the window is refused', () => {
    const run = wire({ signed: true, bank: { freshness: 'window' } })
    run.act({ act: 'clock', node: 'alice' as never, stepUs: -1_500_000 })
    const op = run.ask('alice', 'add', 'kiosk', 100)
    run.run(200)
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'too old' })
  })
})

describe('the certificate (RFC 8446, section 4.4; RFC 9525)', () => {
  test('a caller that checks it says nothing to an impostor', () => {
    const run = wire({ channel: 'checked', mallory: { impersonates: true } })
    const op = run.ask('alice', 'add', 'kiosk', 100)
    run.run(200)
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'mallory is not bank' })
    expect(fact(run, 'mallory', 'reads')).toBe('nothing yet')
  })

  test('a certificate for another name is refused', () => {
    const { run, op } = paid({ channel: 'checked', bank: { name: 'shop' } })
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'the certificate is for shop' })
  })

  test('an answer without proof leaves the outcome unknown', () => {
    const run = wire({ channel: 'box' })
    run.ask('mallory', 'add', 'change', 900)
    const op = run.ask('alice', 'add', 'kiosk', 100)
    run.run(200)
    expect(run.operation(op)).toMatchObject({ outcome: 'unknown' })
    expect(fact(run, 'bank', 'unreadable')).toBe('1')
  })
})

describe('a known caller', () => {
  test('may do only what the policy allows', () => {
    const { run, op } = paid({ signed: true, bank: { policy: ['alice:read', 'carol:add'] } })
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'alice may not add here' })
  })

  test('is refused with a good signature if it is no member', () => {
    const { run, op } = paid({ signed: true, bank: { members: ['carol'] } })
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'alice is not known here' })
  })

  test('is refused with a request for another service', () => {
    const { run, op } = paid({ signed: true, alice: { name: 'shop' } })
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'meant for shop' })
  })

  test('is refused without encryption if the service wants it', () => {
    const { run, op } = paid({ bank: { encryption: 'box' } })
    expect(run.operation(op)).toMatchObject({ outcome: 'fail', reason: 'not encrypted' })
  })
})

describe('an access token (RFC 9068, section 4)', () => {
  /** How the service answers a website that asks for the orders of this user, so long after Alice has logged in. */
  const answered = (user: string, { orders = {}, laterMs = 100, logsIn = true } = {}) => {
    const run = shop(orders)
    if (logsIn) run.ask('alice', 'append', 'login')
    const op = run.run(laterMs).ask('web', 'get', user)
    run.run(100)
    return run.result(op)
  }

  test('opens the data of its user and of nobody else', () => {
    expect(answered('alice')).toBe('ok "tea"')
    expect(answered('bob')).toBe('fail')
    expect(answered('alice', { logsIn: false })).toBe('fail')
  })

  test('is refused by another service, from another issuer, and when it has run out', () => {
    expect(answered('alice', { orders: { name: 'refunds' } })).toBe('fail')
    expect(answered('alice', { orders: { tokensFrom: 'web' } })).toBe('fail')
    expect(answered('alice', { laterMs: 299_000 })).toBe('ok "tea"')
    expect(answered('alice', { laterMs: 301_000 })).toBe('fail')
  })
})

describe('the attacker', () => {
  test('refuses what it cannot do', () => {
    const run = wire()
    const early = run.ask('mallory', 'add', 'replay', 1)
    const strange = run.ask('mallory', 'read', 'x')
    run.run(10)
    expect(run.operation(early)).toMatchObject({ outcome: 'fail', reason: 'nothing has passed yet' })
    expect(run.operation(strange).outcome).toBe('fail')
  })

  test('cannot repeat a record of a checked connection', () => {
    const { run } = paid({ channel: 'checked' })
    run.ask('mallory', 'add', 'replay', 1)
    expect(fact(run.run(100), 'bank', 'out of place')).toBe('1')
  })
})

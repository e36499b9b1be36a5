import { describe, expect, test } from 'vitest'
import { fact, path } from './domain-lab.ts'

const shop = (duty: object, cdn: object = {}) => path({ special: { cdn: { newDefaultH: 5, replyH: 2, ...cdn } }, duty })

/** Its hour at which the first note of this text was made, or null. */
const firstH = (run: ReturnType<typeof path>, text: string): number | null => {
  const event = run.trace.find(({ effects }) => effects.some(effect => effect.type === 'note' && effect.text === text))
  return event === undefined ? null : Math.floor(event.atUs / 1_000_000)
}

describe('a probe', () => {
  test('behind the CDN misses its refusals, while one in front of it raises the alarm', () => {
    const inside = shop({ probes: 'shop' }).run(20_000)
    expect(fact(inside, 'duty', 'alarm')).toBe('quiet')
    const outside = shop({ probes: 'cdn' }).run(20_000)
    expect(fact(outside, 'duty', 'alarm')).toBe('ringing')
    expect(firstH(outside, 'alarm')).toBe(6)
  })

  test('that only reads misses a refusal of writes', () => {
    expect(firstH(shop({ probes: 'cdn', probeKind: 'read' }).run(20_000), 'alarm')).toBeNull()
  })

  test.each([1, 4])('rings after %i failures in a row if it is told to', alarmAfter => {
    expect(firstH(shop({ probes: 'cdn', alarmAfter }).run(20_000), 'alarm')).toBe(4 + alarmAfter)
  })

  test('counts silence as a bad answer', () => {
    const run = path({ duty: { probes: 'cdn' } }).run(3000)
    run.crash('cdn').run(3000)
    expect(fact(run, 'duty', 'probe')).toBe('cdn fails')
    run.restart('cdn').run(2000)
    expect(fact(run, 'duty', 'probe')).toBe('cdn ok')
    expect(firstH(run, 'alarm over')).toBe(6)
  })

  test('does not ring after a single bad answer', () => {
    const run = path({ duty: { probes: 'cdn' } }).run(3000)
    run.crash('cdn').run(1000)
    run.restart('cdn').run(3000)
    expect(firstH(run, 'alarm')).toBeNull()
  })
})

describe('a ticket', () => {
  const over = (duty: object, cdn: object = {}) =>
    firstH(shop({ probes: 'cdn', owner: 'cdn', ...duty }, cdn).run(45_000), 'alarm over')

  test('is answered in the working hours of support, wherever it is', () => {
    // Found at once: rings at 6, support begins at 9 and takes two of its hours.
    expect(over({})).toBe(11)
    expect(over({}, { zoneH: -8 })).toBe(19)
    // Found nine hours later, near the end of the day: one hour counts today, the other tomorrow.
    expect(over({ findH: 9 })).toBe(34)
  })

  test('is sent later if it takes time to find out whom to call', () => {
    expect(over({ findH: 9 })).toBeGreaterThan(over({ findH: 0 }) as number)
  })

  test('is resolved no sooner under an SLA penalty, which only earns credit per hour of outage', () => {
    expect(over({ penaltyUsd: 500 })).toBe(over({}))
    const run = shop({ probes: 'cdn', owner: 'cdn', penaltyUsd: 500 }).run(15_000)
    expect(Number(fact(run, 'duty', 'credit usd'))).toBe(500 * Number(fact(run, 'duty', 'outage h')))
    expect(Number(fact(run, 'duty', 'outage h'))).toBeGreaterThan(4)
  })
})

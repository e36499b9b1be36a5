import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

export function day(random: Random): Day {
  const gapMs = random.pick([0, 100, 2000, 6000])
  const requests = Array.from({ length: random.pick([1, 2, 3, 4, gapMs > 100 ? 5 : 12]) }, (_, index) => ({
    by: 'alice',
    type: 'sign',
    body: { amount: random.pick([30, 30, 45]), nonce: (random.int(1000, 2900) * 16 + index).toString(36) },
    atMs: index * gapMs,
  }))
  const faults: Fault[] = []
  for (const { body, atMs } of requests.slice(0, 3)) {
    // The second copy is aimed at the time when a nonce may be forgotten.
    for (const laterMs of [random.int(50, 4000), random.int(5000, random.pick([8000, 10_000, 20_000]))])
      if (random.chance(0.7))
        faults.push({ kind: 'event', machines: ['router'], type: 'replay', body, atMs: atMs + laterMs })
  }
  if (random.chance(0.8)) faults.push({ kind: 'clock', machine: 'alice', byMs: random.pick([-2000, 2000]) })
  if (random.chance(0.15)) faults.push({ kind: 'duplicate', type: 'order', byMs: [0, 3] })
  if (random.chance(0.7))
    faults.push({ kind: 'delay', type: 'order', chance: 0.6, byMs: random.pick([500, 2950, 2950, 10_200, 10_200]) })
  if (random.chance(0.35)) {
    const after = random.pick(['send', 'send', 'receive', 'sync'] as const)
    faults.push({ kind: 'crash', machine: 'gate', after, chance: 0.6, forMs: random.int(20, 600) })
  }
  return { requests, faults }
}

/** Time for a sync and for the way to the bank. */
const GRACE_MS = 100

const payments = (run: Run) => run.notes.filter(({ type }) => type === 'paid')
const orderOf = (run: Run, nonce: string) => run.requests.find(({ body }) => body.nonce === nonce)

export const rules: Rules = {
  once(run) {
    const paid = new Set<string>()
    for (const { data, atMs } of payments(run)) {
      if (orderOf(run, data.nonce)?.body.amount !== data.amount) return { atMs, text: 'Alice never signed this order' }
      if (paid.has(data.nonce)) return { atMs, text: `Order ${data.nonce} was signed once, but is paid twice` }
      paid.add(data.nonce)
    }
  },

  fresh(run) {
    for (const { data, atMs } of payments(run)) {
      const ageMs = atMs - (orderOf(run, data.nonce)?.atMs ?? atMs)
      if (ageMs > 10_000 + GRACE_MS)
        return { atMs, text: `Order ${data.nonce} is paid ${(ageMs / 1000).toFixed(1)} s after it was signed` }
    }
  },

  paid(run) {
    const copies = run.messages.filter(({ from, type }) => from === 'router' && type === 'order')
    const crashes = run.faults.filter(({ kind }) => kind === 'crash')
    for (const {
      body: { nonce },
      atMs: signedMs,
    } of run.requests) {
      const arrivedMs = Math.min(
        ...copies.filter(({ body }) => body.nonce === nonce).map(copy => copy.receivedMs ?? Infinity),
      )
      const dueMs = arrivedMs + 1000 + GRACE_MS
      if (arrivedMs > signedMs + 3000) continue
      if (crashes.some(({ atMs, endMs }) => atMs <= dueMs && arrivedMs <= endMs + 10_000)) continue
      if (!payments(run).some(({ data, atMs }) => data.nonce === nonce && atMs <= dueMs))
        return { atMs: dueMs, text: `Order ${nonce} arrived in time, but is not paid` }
    }
  },
}

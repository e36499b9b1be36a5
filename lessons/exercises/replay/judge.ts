import {
  anyMs,
  burst,
  duration,
  inARow,
  MANY,
  minutes,
  mix,
  scatter,
  slowDisks,
  someOf,
  soonAfter,
  steered,
} from './netsplit-days'
import type { Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

/** Longer than the gate may take on a good day, so that no sleep can stand in for a sync. */
const SLOW_SYNC_MS = 1495

/** The index keeps the nonces of a day distinct. */
const order = (random: Random, index: number, atMs = 0) => ({
  by: 'alice',
  type: 'sign',
  body: { amount: random.pick([30, 30, 45]), nonce: (random.int(200, 2900) * 128 + index).toString(36) },
  atMs,
})

const replay = ({ body }: Request, atMs: number): Fault => ({
  kind: 'event',
  machines: ['router'],
  type: 'replay',
  body,
  atMs,
})

function ordinary(random: Random): Day {
  const gapMs = random.pick([0, 100, 2000, 6000])
  const requests = burst(random.pick([1, 2, 3, 4, gapMs > 100 ? 5 : 12]), index => order(random, index), 0, gapMs)
  const faults: Fault[] = []
  for (const request of requests.slice(0, 3)) {
    // The second copy is aimed at the time when a nonce may be forgotten.
    for (const laterMs of [random.int(50, 4000), random.int(5000, random.pick([8000, 10_000, 20_000]))])
      if (random.chance(0.7)) faults.push(replay(request, request.atMs! + laterMs))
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

/** Finds a list of nonces with a fixed length. */
function flood(random: Random): Day {
  const requests = burst(random.pick([35, 70, 110]), index => order(random, index), 0, 12)
  return { requests, faults: [replay(requests[0], 2000)] }
}

/** An order just before a full minute, and its copy just after. It finds nonces that are all cleared by a timer. */
function fullMinute(random: Random): Day {
  const minuteMs = random.pick([1, 2, 5]) * 60_000
  const request = order(random, 0, minuteMs - 500)
  return { requests: [request], faults: [replay(request, minuteMs + 500)] }
}

/** One order is held back for minutes, and another is copied after minutes. */
function longMemory(random: Random): Day {
  const requests = [order(random, 0), order(random, 1, 100)]
  const held: Fault = { kind: 'delay', type: 'order', times: 1, byMs: minutes(random) }
  return { requests, faults: [held, replay(requests[1], minutes(random))] }
}

/** The order is punctual and alone, so that it is still fresh after a slow sync. */
function slowDisk(random: Random): Day {
  const request = order(random, 0, 100)
  const crash: Fault = { kind: 'crash', machine: 'gate', after: 'send', forMs: 100 }
  const faults = [...slowDisks(['gate'], SLOW_SYNC_MS, 1000, 50), crash, replay(request, 2000)]
  return { requests: [request], faults }
}

/** An order before each of two crashes. It finds a restarted gate that overwrites what it had stored. */
function twoCrashes(random: Random): Day {
  const requests = [order(random, 0), order(random, 1, 600)]
  const crash = { kind: 'crash', machine: 'gate', forMs: 100 } as const
  return { requests, faults: [...inARow([crash, crash], 300, 500), ...requests.map(one => replay(one, 1500))] }
}

/** The first order that the gate may no longer drop after a restart. */
function reopening(random: Random): Day {
  const forMs = random.pick([100, minutes(random)])
  const requests = [order(random, 0), order(random, 1, 300 + forMs + 10_050)]
  return { requests, faults: [{ kind: 'crash', machine: 'gate', atMs: 300, forMs }] }
}

/** Orders arrive just either side of 10 s, while Alice's clock is ahead. It finds windows that are slightly too wide. */
const lastMoment = (random: Random): Day => ({
  requests: burst(4, index => order(random, index), 100, 200),
  faults: [
    { kind: 'clock', machine: 'alice', byMs: 2000 },
    { kind: 'delay', type: 'order', byMs: [9965, 9995] },
  ],
})

/** Orders, their copies and a crash come at any stage of one another, while Alice's clock is off by any amount. */
function anyTiming(random: Random): Day {
  const requests = scatter(random, random.int(2, 5), index => order(random, index), 4000)
  const faults: Fault[] = [
    { kind: 'clock', machine: 'alice', byMs: random.pick([-1, 1]) * random.int(1, 2000) },
    { kind: 'delay', type: 'order', chance: 0.4, byMs: [0, random.pick([20, 3000, 13_000])] },
    ...requests.map(request => replay(request, request.atMs! + 20 + anyMs(random, 15_000))),
  ]
  if (random.chance(0.5))
    faults.push({
      kind: 'crash',
      machine: 'gate',
      atMs: soonAfter(random, requests, 2000),
      forMs: 1 + anyMs(random, 3000),
    })
  return { requests, faults }
}

/** Alice's clock is also set during the day, so her timestamps need not rise. */
function steeredDay(random: Random): Day {
  const requests = burst(4, index => order(random, index))
  const steps = random.pick([
    [2000, -2000],
    [-2000, 2000],
  ])
  const faults: Fault[] = [
    ...[...requests, ...requests].map(request => replay(request, 0)),
    ...steps.map((byMs): Fault => ({ kind: 'clock', machine: 'alice', byMs })),
    ...someOf(random, 2, [
      { kind: 'crash', machine: 'gate', forMs: 3000 },
      { kind: 'delay', type: 'order', byMs: [0, 12_000], forMs: 3000 },
    ]),
  ]
  return steered(requests, faults, 4000)
}

/** Other orders arrive during a sync, and all are copied later. It finds lists of nonces that overwrite one another. */
function duringSync(random: Random): Day {
  const requests = burst(3, index => order(random, index), 100, random.int(5, 40))
  const faults: Fault[] = [
    ...slowDisks(['gate'], 80, 1000, 50),
    { kind: 'crash', machine: 'gate', atMs: 1500, forMs: 100 },
    ...requests.map(request => replay(request, 2000)),
  ]
  return { requests, faults }
}

/** An order arrives while a restarted gate is in its first sync. It finds a gate that opens before that has ended. */
function duringStart(random: Random): Day {
  const request = order(random, 0, 50)
  const faults: Fault[] = [
    ...slowDisks(['gate'], SLOW_SYNC_MS, 1000),
    { kind: 'crash', machine: 'gate', atMs: 1, forMs: 20 },
    { kind: 'crash', machine: 'gate', after: 'send', forMs: 100 },
    replay(request, 2000),
  ]
  return { requests: [request], faults }
}

/** The first order is still fresh when its copy follows all the others. */
export function bigDay(random: Random): Day {
  const requests = burst(
    MANY,
    index => {
      const request = order(random, 0)
      return { ...request, body: { ...request.body, nonce: request.body.nonce + index.toString(36).padStart(2, '0') } }
    },
    0,
    12,
  )
  return { requests, faults: [replay(requests[0], 12 * MANY + 200)] }
}

export const day = (random: Random): Day =>
  mix(random, ordinary, [
    [0.04, flood],
    [0.04, fullMinute],
    [0.03, longMemory],
    [0.06, slowDisk],
    [0.04, twoCrashes],
    [0.03, reopening],
    [0.05, lastMoment],
    [0.15, anyTiming],
    [0.03, duringSync],
    [0.08, steeredDay],
    [0.03, duringStart],
  ])

/** Time for a sync and for the way to the bank. */
const GRACE_MS = 100

const payments = (run: Run) => run.notes.filter(({ type }) => type === 'paid')
const orderOf = (run: Run, nonce: string) => run.requests.find(({ body }) => body.nonce === nonce)

/** When the first copy of each order reached the gate, by nonce. */
function arrivals(run: Run) {
  const firstMs = new Map<string, number>()
  for (const { body, receivedMs } of run.messages.filter(({ from, type }) => from === 'router' && type === 'order'))
    if (receivedMs !== null) firstMs.set(body.nonce, Math.min(receivedMs, firstMs.get(body.nonce) ?? Infinity))
  return firstMs
}

export const rules: Rules = {
  once(run) {
    const paid = new Set<string>()
    for (const { data, atMs } of payments(run)) {
      if (orderOf(run, data.nonce)?.body.amount !== data.amount) return { atMs, text: 'Alice never signed this order' }
      if (paid.has(data.nonce))
        return {
          atMs,
          evidenceMs: [payments(run).find(note => note.data.nonce === data.nonce)?.atMs],
          text: `Order ${data.nonce} was signed once, but is paid twice`,
        }
      paid.add(data.nonce)
    }
  },

  fresh(run) {
    const arrived = arrivals(run)
    for (const { data, atMs } of payments(run)) {
      const signedMs = orderOf(run, data.nonce)?.atMs ?? atMs
      const ageMs = atMs - signedMs
      if (ageMs > 10_000 + GRACE_MS)
        return { atMs, text: `Order ${data.nonce} is paid ${duration(ageMs)} after it was signed` }
      // An order that has expired on arrival gets no grace, except one millisecond for rounding.
      const lateMs = (arrived.get(data.nonce) ?? signedMs) - signedMs - 10_000
      if (lateMs > 1)
        return {
          atMs,
          text: `Order ${data.nonce} is paid, although it arrived ${duration(lateMs)} past the limit of 10 s`,
        }
    }
  },

  paid(run) {
    const arrived = arrivals(run)
    const paid = payments(run)
    const crashes = run.faults.filter(({ kind }) => kind === 'crash')
    for (const {
      body: { nonce },
      atMs: signedMs,
    } of run.requests) {
      const arrivedMs = arrived.get(nonce) ?? Infinity
      const slow = run.faults.filter(({ kind, atMs }) => kind === 'slow-disk' && atMs <= arrivedMs + 1000)
      const dueMs = Math.max(arrivedMs, ...slow.map(({ endMs }) => endMs)) + 1000 + GRACE_MS
      if (arrivedMs > signedMs + 3000) continue
      if (crashes.some(({ atMs, endMs }) => atMs <= dueMs && arrivedMs <= endMs + 10_000)) continue
      if (!paid.some(({ data, atMs }) => data.nonce === nonce && atMs <= dueMs))
        return { atMs: dueMs, text: `Order ${nonce} arrived in time, but is not paid` }
    }
  },
}

import { burst, longDowntime, MANY, minutes, mix, someOf, steered } from './netsplit-days'
import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const VALUES = ['red', 'blue', 'green', 'pink', 'grey', 'gold', 'white', 'black', 'brown', 'teal']

const put = (key: string, value: string, atMs: number): Request => ({
  by: 'alice',
  type: 'put',
  body: { key, value },
  atMs,
})
const get = (key: string, atMs = 0): Request => ({ by: 'bob', type: 'get', body: { key }, atMs })

function busyDay(random: Random): Day {
  const keys = random.pick([['door'], ['door', 'roof']])
  const gapMs = random.pick([20, 100, 400])
  const requests = VALUES.slice(0, random.int(2, 8)).map((value, index) =>
    index === 0 || random.chance(0.6)
      ? put(random.pick(keys), value, index * gapMs)
      : get(random.pick(keys), index * gapMs),
  )
  const faults = Array.from(
    { length: random.int(1, 2) },
    (): Fault => ({
      kind: 'crash',
      machine: 'store',
      after: random.pick(['answer', 'answer', 'answer', 'write', 'sync', undefined]),
      atMs: random.int(0, requests.length * gapMs),
      forMs: 50,
    }),
  )
  return { requests, faults, finalRequests: keys.map((key, index) => get(key, 20 * index)) }
}

/** A write overlaps another request, and the store crashes after answering. It finds answers that rely on an earlier sync. */
function overlap(random: Random): Day {
  const first = random.pick([get('door'), get('door', 220), put('roof', 'red', 0)])
  return {
    requests: [first, put('door', 'blue', random.int(20, 200))],
    faults: [{ kind: 'crash', machine: 'store', after: 'answer', type: first.type, forMs: 50 }],
    finalRequests: [get('door')],
  }
}

/** A write in each of two lives. It finds a recovery that goes on to overwrite old data. */
function twoCrashes(random: Random): Day {
  return {
    requests: [put('door', 'red', 0), put('roof', 'blue', random.int(1500, 2000))],
    faults: [{ kind: 'crash', machine: 'store', after: 'answer', times: 2, untilMs: 8000, forMs: 50 }],
    finalRequests: [get('door'), get('roof', 20)],
  }
}

/** Two writes overlap, and the crash comes later. It finds snapshots that leave out the other write. */
function twoKeys(random: Random): Day {
  return {
    requests: [put('door', 'red', 0), put('roof', 'blue', random.int(0, 200))],
    faults: [{ kind: 'crash', machine: 'store', atMs: 1500, forMs: 50 }],
    finalRequests: [get('door'), get('roof', 20)],
  }
}

/** A value is put again during its sync. It finds stores that confirm an unchanged value at once. */
function sameValue(random: Random): Day {
  return {
    requests: [put('door', 'red', 0), { ...put('door', 'red', random.int(20, 200)), by: 'bob' }],
    faults: [{ kind: 'crash', machine: 'store', after: 'answer', forMs: 50 }],
    finalRequests: [get('door')],
  }
}

/** A read falls between the ends of two syncs. It finds stores that take a key to be saved after the first one. */
function betweenSyncs(random: Random): Day {
  return {
    requests: [put('door', 'red', 0), put('door', 'blue', random.int(100, 200)), get('door', 300)],
    faults: [{ kind: 'crash', machine: 'store', after: 'answer', type: 'get', forMs: 50 }],
    finalRequests: [get('door')],
  }
}

/** As many writes as the task allows arrive during one sync. It finds batches that have room for fewer. */
const fullBatch = (random: Random): Day => ({
  requests: [
    ...burst(8, index => put(`box${index + 1}`, VALUES[index], 0), 0, random.pick([0, 30])),
    ...burst(8, index => get(`box${index + 1}`), 5400, 30),
  ],
  faults: [{ kind: 'crash', machine: 'store', atMs: 5300, forMs: 50 }],
})

/** Many writes, slow enough for a store that handles one at a time. It finds logs that lose entries when they are trimmed. */
function longLog(): Day {
  const [count, gapMs] = [20, 650]
  const crashMs = count * gapMs + 1000
  return {
    requests: [
      ...burst(count, index => put(`box${index + 1}`, VALUES[index % 8], 0), 0, gapMs),
      ...burst(count, index => get(`box${index + 1}`), crashMs + 100, gapMs),
    ],
    faults: [{ kind: 'crash', machine: 'store', atMs: crashMs, forMs: 50 }],
  }
}

/** The store crashes again while it recovers. It finds recoveries that are not safe to interrupt. */
const crashInRecovery = (random: Random): Day => ({
  requests: [put('door', 'red', 0), get('door', 3000)],
  faults: [
    { kind: 'crash', machine: 'store', atMs: 1500, forMs: 50 },
    { kind: 'crash', machine: 'store', after: random.pick(['sync', 'sync', 'sync', 'write']), atMs: 1550, forMs: 50 },
  ],
  finalRequests: [get('door')],
})

/**
 * After minutes of quiet, a read overlaps a write. It finds copies in memory that expire. A whole minute ends between
 * the two, because that is when a timer with any round period fires.
 */
function lateOverlap(random: Random): Day {
  const atMs = Math.ceil(minutes(random) / 60_000) * 60_000 - 100
  return {
    requests: [put('door', 'red', 0), put('door', 'blue', atMs), get('door', atMs + random.int(110, 200))],
    faults: [{ kind: 'crash', machine: 'store', after: 'answer', type: 'get', atMs, untilMs: atMs + 5000, forMs: 50 }],
    finalRequests: [get('door')],
  }
}

/**
 * Some write is always in progress. It finds reads that wait for a quiet moment, and then give up. The writes are just
 * over half a sync apart, so the latest one does not overlap the last that was saved, and their order is fixed.
 */
const steadyWrites = (random: Random): Day => ({
  requests: [...VALUES.map((value, index) => put('door', value, index * 130)), get('door', random.int(20, 120))],
  // The store stays down until the writes are over, so that none of them replaces what the reader saw.
  faults: [{ kind: 'crash', machine: 'store', after: 'answer', type: 'get', forMs: 1300 }],
  finalRequests: [get('door')],
})

const ordinaryDay = (random: Random): Day =>
  random.pick([busyDay, busyDay, busyDay, overlap, overlap, twoCrashes, twoKeys, sameValue, betweenSyncs])(random)

/** Puts and gets arrive at any stage of one another's syncs, and the store crashes after any answer. */
function anyTiming(random: Random): Day {
  // Overlapping puts of one key may take effect in either order, which excuses much. So the first often has its own.
  const requests = [put(random.pick(['door', 'roof', 'roof']), 'red', 0)]
  const maxGapMs = random.pick([80, 150, 300])
  let atMs = 0
  for (const value of VALUES.slice(1, random.int(3, 6))) {
    const key = random.chance(0.85) ? 'door' : 'roof'
    atMs += random.int(0, maxGapMs)
    requests.push(random.chance(0.5) ? put(key, value, atMs) : get(key, atMs))
  }
  const aim = random.chance(0.75) ? { type: 'get' } : { type: 'put', chance: 0.5 }
  // The store stays down until the requests are over, so that no later put hides what the crash has lost.
  const crash: Fault = { kind: 'crash', machine: 'store', after: 'answer', ...aim, forMs: atMs + 50 }
  return { requests, faults: [crash], finalRequests: [get('door'), get('roof', 20)] }
}

/** Finds a recovery that drops old entries. */
const longCrash = (random: Random): Day => ({
  requests: [put('door', 'red', 0)],
  faults: [{ kind: 'crash', machine: 'store', atMs: 1500, forMs: longDowntime(random) }],
  finalRequests: [get('door')],
})

/** A key goes back to an earlier value, during a sync or after it. It finds stores that take this for a repeat. */
function backAgain(random: Random): Day {
  const requests = [put('door', 'red', 0), put('door', 'blue', 1000), put('door', 'red', random.int(1100, 2000))]
  return {
    requests,
    faults: [{ kind: 'crash', machine: 'store', atMs: 4000, forMs: 50 }],
    finalRequests: [get('door')],
  }
}

function steeredDay(random: Random): Day {
  const requests = burst(8, index => {
    const key = random.pick(['door', 'door', 'roof'])
    return index % 3 === 2 ? get(key) : put(key, random.pick(VALUES.slice(0, 3)), 0)
  })
  const crashes = someOf(random, 3, [{ kind: 'crash', machine: 'store', forMs: 100 }])
  return { ...steered(requests, crashes, 400), finalRequests: [get('door'), get('roof', 20)] }
}

/** A longer log, of which only a few entries are read back. */
export function bigDay(): Day {
  const gapMs = 650
  const crashMs = MANY * gapMs + 1000
  return {
    requests: burst(MANY, index => put(`box${index + 1}`, VALUES[index % 7], 0), 0, gapMs),
    faults: [{ kind: 'crash', machine: 'store', atMs: crashMs, forMs: 50 }],
    finalRequests: [1, MANY / 2, MANY].map((box, index) => get(`box${box}`, index * gapMs)),
    limitMs: 2 * crashMs,
  }
}

export const day = (random: Random): Day =>
  mix(random, ordinaryDay, [
    [0.04, fullBatch],
    [0.04, longLog],
    [0.06, crashInRecovery],
    [0.055, lateOverlap],
    [0.04, steadyWrites],
    [0.3, anyTiming],
    [0.025, longCrash],
    [0.03, backAgain],
    [0.08, steeredDay],
  ])

const byClients = (calls: Call[]) => calls.filter(({ from }) => from !== 'store')
const contentOf = (call: Call) => (call.type === 'put' ? call.body : call.answer)?.value
const precedes = (first: Call, second: Call) => first.outcome === 'ok' && first.endMs! < second.atMs

/** Finds a read that is older than what an earlier call of this type has promised. */
function setback(run: Run, type: string, verb: string) {
  const calls = byClients(run.served)
  for (const read of calls.filter(call => call.type === 'get' && call.outcome === 'ok')) {
    const { key } = read.body
    const putsOf = (call: Call) => calls.filter(({ body }) => body.key === key && body.value === contentOf(call))
    const sources = putsOf(read)
    for (const earlier of calls.filter(call => call.type === type && call.body.key === key && precedes(call, read))) {
      const promised = type === 'put' ? [earlier] : putsOf(earlier)
      if (promised.length === 0 || contentOf(earlier) === contentOf(read)) continue
      if (sources.every(source => precedes(source, earlier) || promised.every(write => precedes(source, write))))
        return {
          atMs: read.endMs,
          evidenceMs: [earlier.endMs],
          text: `store ${verb} ${key} = ${contentOf(earlier)}, but now it answers ${contentOf(read)}`,
        }
    }
  }
}

export const rules: Rules = {
  kept: run => setback(run, 'put', 'confirmed'),

  stable: run =>
    setback(run, 'get', 'showed a reader') ??
    (setback(run, 'put', 'confirmed')
      ? undefined
      : run.linearizable(
          byClients(run.served).map(call => ({
            call,
            kind: call.type === 'put' ? 'write' : 'read',
            key: call.body.key,
            value: contentOf(call),
          })),
        )),

  answered(run) {
    const failed = byClients(run.calls).find(
      call => call.outcome !== 'ok' && !run.faults.some(({ atMs, endMs }) => atMs <= call.endMs! && endMs >= call.atMs),
    )
    return failed && { atMs: failed.endMs, text: `store is up, but does not complete the ${failed.type}` }
  },
}

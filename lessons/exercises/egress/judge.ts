import { documentOf } from './machines'
import {
  afterQuiet,
  anyMs,
  badLinks,
  blackout,
  burst,
  inARow,
  lengthOf,
  MANY,
  minutes,
  mix,
  scatter,
  someOf,
  soonAfter,
  steered,
  TICK_MS,
} from './netsplit-days'
import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

const between = ['paris', 'boston']
const finalRequests = [{ by: 'bob', type: 'read' }]
const longestCut = { kind: 'cut' as const, machines: ['boston'], forMs: 8000 }

function puts(random: Random, count: number, bytes: number): Day {
  const keys = ['home', 'news', 'shop', 'help', 'jobs', 'blog'].slice(0, random.pick([1, 2, 6, 6]))
  const gapMs = random.pick([10, 60, 300, 700])
  // Sometimes a key goes back to an earlier value.
  const values = random.pick([2, 99, 99])
  const requests = Array.from({ length: count }, (_, index) => ({
    by: 'alice',
    type: 'put',
    body: { key: keys[index % keys.length], label: `v${1 + (Math.floor(index / keys.length) % values)}`, bytes },
    atMs: index * gapMs + random.int(0, gapMs - 1),
  }))
  return { requests, finalRequests }
}

const put = (key: string, label: string, bytes = 2000) => ({ by: 'alice', type: 'put', body: { key, label, bytes } })

/** A put for each of the 14 keys, and then further rounds. */
const pages = (count: number, gapMs: number) =>
  burst(count, index => put(`page-${1 + (index % 14)}`, `v${1 + Math.floor(index / 14)}`), 0, gapMs)

/** Puts so far apart that shipping the whole table is too costly, however rarely it is done. */
const growingTable = (): Day => ({ requests: pages(14, 4000), finalRequests })

/** An early change arrives after all the later ones. */
const overtaken = (random: Random): Day => ({
  ...puts(random, 4, 2000),
  faults: [{ kind: random.pick(['delay', 'duplicate']), between, times: 2, byMs: 3000 }],
})

/** The same after minutes. It finds a copy that forgets what it has seen. */
const straggler = (random: Random): Day => ({
  requests: burst(2, index => put('home', `v${index + 1}`), 0, 2000),
  faults: [{ kind: 'duplicate', from: ['paris'], to: ['boston'], times: 3, untilMs: 1900, byMs: minutes(random) }],
  finalRequests,
})

/** The longest cut, and losses on its heels. */
const cutThenLosses = (random: Random): Day => ({
  ...puts(random, 2, 2000),
  faults: inARow([longestCut, { kind: 'lose', between, forMs: random.int(3000, 8000) }]),
})

const minutesApart = (random: Random): Day => ({
  ...puts(random, 1, 2000),
  faults: blackout('boston', 'paris', minutes(random), longestCut.forMs),
})

/** Every key changes twice during a cut. It finds replicas that catch up too slowly, or keep too few changes. */
const backlog = (): Day => ({ requests: pages(28, 0), faults: [longestCut], finalRequests })

/** Finds replicas that doze off, and idle talk that exceeds the budget. */
const latePut = (random: Random) => afterQuiet(puts(random, 1, 2000), minutes(random), [put('home', 'v2')])

/** A key changes while its previous value is on its way. It finds an acknowledgement that is taken for both. */
const changedInFlight = (): Day => ({
  requests: burst(2, index => put('home', `v${index + 1}`), TICK_MS - 20, 40),
  finalRequests,
})

/** Two values of a key arrive together. It finds a copy that waits between checking a version and storing it. */
const closePairs = (): Day => ({
  requests: burst(10, index => put(`page-${1 + Math.floor(index / 2)}`, `v${1 + (index % 2)}`)),
  finalRequests,
})

export const goodDay = (random: Random): Day => puts(random, 3, 20)

function ordinary(random: Random): Day {
  const faults: Fault[] = []
  if (random.chance(0.5)) faults.push({ kind: 'lose', between, chance: random.pick([0.2, 0.5]) })
  if (random.chance(0.5)) faults.push({ kind: 'delay', between, chance: 0.4, byMs: [0, random.pick([400, 3000])] })
  if (random.chance(0.3)) faults.push({ kind: 'duplicate', between, chance: 0.5, byMs: [0, 3000] })
  if (random.chance(0.3))
    faults.push({ kind: 'cut', machines: ['boston'], atMs: random.pick([0, 0, 500]), forMs: random.pick([1000, 8000]) })
  return { ...puts(random, random.int(1, 5), 2000), faults }
}

/** Two keys change at any stage of their replication, and cuts come and go at any moment. */
function anyTiming(random: Random): Day {
  const requests = scatter(
    random,
    random.int(3, 6),
    () => put(random.pick(['home', 'news']), `v${random.int(1, 3)}`),
    1500,
  )
  const cuts = Array.from({ length: random.int(0, 2) }, () => ({ ...longestCut, forMs: 1 + anyMs(random, 4000) }))
  const kind = random.pick(['lose', 'delay', 'duplicate'] as const)
  const faults: Fault[] = [
    { kind, between, chance: 0.4, byMs: [0, anyMs(random, 3000)], untilMs: lengthOf({ requests }) + 500 },
    ...inARow(cuts, soonAfter(random, requests, 300), 1 + anyMs(random, 1000)),
  ]
  return { requests, faults, finalRequests }
}

/** One key changes a dozen times, and may end up empty. It finds versions that are compared as text. */
function busyKey(random: Random): Day {
  const last = random.pick([put('home', 'v12', 20), put('home', '""', 0), put('home', '""', 0)])
  return { requests: burst(12, index => (index < 11 ? put('home', `v${index + 1}`, 20) : last), 0, 200), finalRequests }
}

function steeredDay(random: Random): Day {
  const requests = burst(6, () => put(random.pick(['home', 'news']), `v${random.int(1, 3)}`, random.int(20, 2000)))
  const faults = someOf(random, 4, [...badLinks(between, random.pick([300, 20_000]), 4000), longestCut])
  return { ...steered(requests, faults, 1500), finalRequests }
}

/** One key changes until its version could wrap around. Then, during a cut, as many changes bury one to another key. */
export function bigDay(): Day {
  const changes = (key: string, atMs: number) => burst(MANY, index => put(key, `v${index + 1}`, 20), atMs, 10)
  const cutMs = 10 * MANY + 200
  return {
    requests: [...changes('home', 0), { ...put('news', 'v1', 20), atMs: cutMs + 10 }, ...changes('shop', cutMs + 20)],
    faults: [{ ...longestCut, atMs: cutMs, forMs: cutMs }],
    finalRequests,
  }
}

export const day = (random: Random): Day =>
  mix(random, ordinary, [
    // Faults make traffic free, so it takes days without any to test the budget.
    [0.05, growingTable],
    [0.07, () => puts(random, 10, 2000)],
    [0.04, latePut],
    [0.15, overtaken],
    [0.04, straggler],
    [0.04, cutThenLosses],
    [0.04, minutesApart],
    [0.04, backlog],
    [0.05, changedInFlight],
    [0.04, closePairs],
    [0.1, anyTiming],
    [0.04, busyKey],
    [0.08, steeredDay],
  ])

const putsOf = (run: Run) => run.requests.filter(({ type }) => type === 'put')

export const rules: Rules = {
  copied(run) {
    const table = run.requests.find(({ type }) => type === 'read')?.result
    if (!table) return
    const latest = new Map(putsOf(run).map(({ body }) => [body.key, body]))
    for (const [key, { label, bytes }] of latest) {
      const value = table[key]
      if (value === documentOf(label, bytes)) continue
      const older = putsOf(run).find(({ body }) => value === documentOf(body.label, body.bytes))?.body.label
      const found = value === undefined ? 'nothing' : (older ?? 'a value that she never put')
      return {
        evidenceMs: [putsOf(run).findLast(({ body }) => body.key === key)?.atMs],
        text: `Alice last put ${key} = ${label}, but Bob finds ${found}`,
      }
    }
    const extra = Object.keys(table).find(key => !latest.has(key))
    if (extra !== undefined) return { text: `Bob finds the key ${extra}, which Alice never put` }
  },

  cheap(run) {
    const written = putsOf(run)
    let spent = 0
    let earned = 0
    let counted = 0
    let struck = 0
    let freeUntilMs = -1
    for (const { from, to, bytes, atMs } of run.messages) {
      if (from === to || !between.includes(from) || !between.includes(to)) continue
      while (run.faults[struck]?.atMs <= atMs) freeUntilMs = Math.max(freeUntilMs, run.faults[struck++].endMs + 5000)
      if (atMs <= freeUntilMs) continue
      spent += bytes
      while (written[counted]?.atMs <= atMs) earned += 500 + 3 * written[counted++].body.bytes
      const budget = 1000 + Math.floor(atMs) + earned
      if (spent > budget)
        return {
          atMs,
          text: `A message of ${bytes} bytes brings the total to ${spent}; the budget so far is ${budget}`,
        }
    }
  },

  answered(run) {
    const call = run.calls.find(({ from, outcome }) => !between.includes(from) && outcome !== 'ok')
    return (
      call && {
        atMs: call.endMs,
        text: `The ${call.type} is ${call.outcome === 'refused' ? 'refused' : 'not answered in time'}`,
      }
    )
  },
}

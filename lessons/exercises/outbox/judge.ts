import {
  afterQuiet,
  anyMs,
  blackout,
  burst,
  inARow,
  lengthOf,
  longDowntime,
  minutes,
  mix,
  scatter,
  slowDisks,
  someOf,
  soonAfter,
  steered,
  TICK_MS,
} from './netsplit-days'
import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

const QUIET_MS = 10_000
const MAX_CUT_MS = 8000

const order = (index: number) => ({ by: 'alice', type: 'order', body: { id: `order-${17 + index}` } })

function ordinary(random: Random): Day {
  const spreadMs = random.pick([0, 60, 1500])
  const requests = Array.from({ length: random.pick([1, 1, 2, 4]) }, (_, index) => ({
    ...order(index),
    atMs: index === 0 ? 0 : random.int(0, spreadMs),
  }))
  const crash = { kind: 'crash', machine: 'shop', forMs: random.int(40, 600) } as const
  // A late restart shows whether the shop knows what it has finished.
  if (random.chance(0.08)) return { requests, faults: [{ ...crash, atMs: 12_000 }] }
  const faults: Fault[] = []
  if (random.chance(0.7)) {
    const aim = random.pick([
      { after: 'send', type: 'commit' },
      { after: 'send', type: 'commit' },
      { after: 'send', type: 'publish' },
      { after: 'answer' },
      { after: 'receive' },
    ] as const)
    faults.push({ ...crash, ...aim, chance: 0.6, times: 2, untilMs: 6000 })
  }
  if (random.chance(0.35)) faults.push({ kind: 'lose', between: ['shop', 'db'], chance: 0.35 })
  if (random.chance(0.35)) faults.push({ kind: 'lose', between: ['shop', 'broker'], chance: 0.5, untilMs: 6000 })
  if (random.chance(0.2)) faults.push({ kind: 'cut', machines: ['broker'], forMs: random.pick([2000, MAX_CUT_MS]) })
  return { requests, faults }
}

const oneOrder = (...faults: Fault[]): Day => ({ requests: [order(0)], faults })
const crashAt = (atMs: number): Fault => ({ kind: 'crash', machine: 'shop', atMs, forMs: 300 })
const crashAfterCommit = (forMs: number): Fault => ({
  kind: 'crash',
  machine: 'shop',
  after: 'send',
  type: 'commit',
  forMs,
})

/** The commit does not get through until Alice has given up. It finds a shop that confirms the order all the same. */
const commitsLost = (random: Random) =>
  oneOrder({ kind: 'lose', from: ['shop'], to: ['db'], untilMs: random.pick([3000, 15_000, minutes(random)]) })

/** Finds a shop that gives up on the broker, or waits longer and longer for it. */
const brokerAway = (random: Random) =>
  oneOrder(...blackout('broker', 'shop', random.pick([16_000, minutes(random)]), MAX_CUT_MS))

/** The shop crashes just before the broker is back. It finds a shop that by then retries from memory alone. */
function crashWhileBrokerAway(random: Random): Day {
  const away = brokerAway(random)
  return oneOrder(...away.faults!, crashAt(lengthOf(away) - 100))
}

/** The order is saved, the next commits are lost, and a late restart finds any reminder that the shop left behind. */
function removalsLost(random: Random): Day {
  const untilMs = random.pick([6000, 15_000])
  const losses: Fault = { kind: 'lose', from: ['shop'], to: ['db'], type: 'commit', atMs: 20, untilMs }
  return oneOrder(losses, crashAt(untilMs + 12_000))
}

/** Orders arrive while the relay is at work. It finds a relay that removes more reminders than it has published. */
const busyRelay = (): Day => ({ requests: burst(4, order, TICK_MS - 40, 25) })

/** All orders arrive while the broker is away. It finds a shop whose few workers both save and publish. */
const backlog = (random: Random): Day => ({
  requests: burst(4, order, 0, random.int(0, 500)),
  faults: [{ kind: 'cut', machines: ['broker'], forMs: MAX_CUT_MS }],
})

/**
 * Only some of a backlog is published before the shop removes a reminder and crashes. It finds a relay that takes one
 * answer of the broker for another.
 */
function halfPublished(random: Random): Day {
  const backMs = random.int(2100, 3000)
  const untilMs = backMs + 4000
  const faults: Fault[] = [
    { kind: 'cut', machines: ['broker'], forMs: backMs },
    { kind: 'lose', from: ['shop'], to: ['broker'], chance: 0.7, atMs: backMs, untilMs },
    { ...crashAfterCommit(300), atMs: backMs, untilMs },
  ]
  return { requests: burst(4, order), faults }
}

/** The recovery from a crash meets every other fault in turn. */
function badRecovery(random: Random): Day {
  const spells = inARow(
    [
      { kind: 'lose', between: ['shop', 'db'], forMs: random.int(1000, 6000) },
      { kind: 'cut', machines: ['broker'], forMs: MAX_CUT_MS },
      { kind: 'crash', machine: 'shop', forMs: 300 },
    ],
    300,
  )
  return oneOrder(crashAfterCommit(300), ...spells)
}

/** Finds a shop that does not wait for the sync of its reminders. It outlasts any sleep that Alice has time for. */
const slowDisk = () => oneOrder(...slowDisks(['shop'], 1495, 1000), crashAfterCommit(300))

/**
 * The shop is back before its commit has reached db. It finds a shop that looks for reminders only when it starts. The
 * commit still arrives within the time of a round trip, and nobody is left to wait for its answer.
 */
const quickRestart = () =>
  oneOrder({ kind: 'delay', from: ['shop'], type: 'commit', times: 1, byMs: 10 }, crashAfterCommit(1))

/** Orders, crashes and a cut come at any stage of one another, so that an order can meet a recovery. */
function anyTiming(random: Random): Day {
  const requests = scatter(random, random.int(2, 4), order, 2000)
  const crashes = Array.from(
    { length: random.int(1, 2) },
    () => ({ kind: 'crash', machine: 'shop', forMs: 1 + anyMs(random, 300) }) as const,
  )
  const faults = inARow(crashes, soonAfter(random, requests, 300), 1 + anyMs(random, 1000))
  if (random.chance(0.5))
    faults.push({
      kind: 'cut',
      machines: ['broker'],
      atMs: soonAfter(random, requests, 200),
      forMs: 1 + anyMs(random, MAX_CUT_MS - 1),
    })
  return { requests, faults }
}

/** The ids do not rise, which finds a relay that remembers only the highest one that it has published. */
function steeredDay(random: Random): Day {
  const faults = someOf(random, 5, [
    { kind: 'crash', machine: 'shop', forMs: 300 },
    { kind: 'crash', machine: 'shop', forMs: 20_000 },
    { kind: 'cut', machines: ['broker'], forMs: MAX_CUT_MS },
    { kind: 'lose', between: ['shop', 'db'], answers: random.chance(0.5), forMs: 5000 },
    { kind: 'lose', between: ['shop', 'broker'], answers: random.chance(0.5), forMs: 5000 },
  ])
  return steered([2, 0, 3, 1].map(order), faults, 2000)
}

export const day = (random: Random): Day =>
  mix(random, ordinary, [
    [0.04, commitsLost],
    [0.04, brokerAway],
    [0.03, badRecovery],
    [0.06, slowDisk],
    // A long crash finds reminders that expire, and a late order finds a relay that dozes off.
    [0.03, () => oneOrder(crashAfterCommit(minutes(random)))],
    [0.04, () => afterQuiet(oneOrder(), minutes(random), [order(1)])],
    [0.03, crashWhileBrokerAway],
    [0.04, removalsLost],
    [0.04, busyRelay],
    [0.15, anyTiming],
    [0.03, () => oneOrder(crashAfterCommit(longDowntime(random)))],
    [0.1, steeredDay],
    [0.03, quickRestart],
    [0.03, backlog],
    [0.04, halfPublished],
  ])

const notesOf = (run: Run, kind: string) => run.notes.filter(({ type }) => type === kind)
const firstMs = (run: Run, kind: string, id: string) =>
  notesOf(run, kind).find(({ data }) => data.id === id)?.atMs ?? Infinity

/** The end of the first 10 s without a fault after an order was saved. */
function dueMs(run: Run, id: string) {
  let ms = firstMs(run, 'saved', id) + QUIET_MS
  for (const { atMs, endMs } of run.faults) if (atMs <= ms) ms = Math.max(ms, endMs + QUIET_MS)
  return ms
}

/** When each order was first published, and when it was confirmed, whether or not Alice was still listening. */
function claimsOf(run: Run) {
  const ids = new Set<string>(notesOf(run, 'published').map(({ data }) => data.id))
  const published = [...ids].map(id => ({ type: 'published', id, atMs: firstMs(run, 'published', id) }))
  const confirmed = run.served
    .filter(({ from, outcome }) => from === 'alice' && outcome === 'ok')
    .map(({ body, endMs }) => ({ type: 'confirmed', id: body.id, atMs: endMs! }))
  return [...published, ...confirmed].sort((a, b) => a.atMs - b.atMs)
}

export const rules: Rules = {
  saved(run) {
    for (const { type, id, atMs } of claimsOf(run)) {
      if (!run.requests.some(({ body }) => body.id === id)) return { atMs, text: `Alice never placed ${id}` }
      if (firstMs(run, 'saved', id) > atMs) return { atMs, text: `${id} is ${type}, but it is not saved` }
      const removedMs = firstMs(run, 'removed', id)
      if (removedMs < Infinity)
        return { atMs: Math.max(atMs, removedMs), text: `${id} is ${type}, but no longer saved` }
    }
  },

  published(run) {
    for (const {
      data: { id },
    } of notesOf(run, 'saved')) {
      const atMs = dueMs(run, id)
      if (atMs <= run.endMs + 1 && Math.min(firstMs(run, 'published', id), firstMs(run, 'removed', id)) > atMs)
        return { atMs, text: `${id} is saved, but the broker has not heard of it` }
    }
  },

  answered(run) {
    const excuses = run.faults.filter(
      fault =>
        fault.kind === 'crash' ||
        fault.kind === 'slow-disk' ||
        (fault.kind === 'lose' && [fault.from, fault.to].flat().includes('db')),
    )
    for (const { data, atMs } of notesOf(run, 'gave up'))
      if (!excuses.some(fault => fault.atMs <= atMs && atMs <= fault.endMs + QUIET_MS))
        return { atMs, text: `${data.id} is not confirmed, although shop and db are fine` }
  },

  finished(run) {
    const lastMs = new Map<string, number>(
      run.requests.map(({ body: { id } }) => [id, Math.max(dueMs(run, id), firstMs(run, 'published', id))]),
    )
    const late = notesOf(run, 'published').find(({ data, atMs }) => atMs > (lastMs.get(data.id) ?? Infinity))
    return late && { atMs: late.atMs, text: `${late.data.id} was dealt with long ago, but is published again` }
  },
}

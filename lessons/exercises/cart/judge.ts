import {
  afterQuiet,
  anyMs,
  atItsWorst,
  badLinks,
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
} from './netsplit-days'
import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const SERVERS = ['n1', 'n2']
const USERS = ['alice', 'bob']
const GROCERIES = ['milk', 'tea', 'eggs', 'rice', 'jam', 'soap', 'salt', 'oil', 'figs', 'ham', 'peas', 'nuts']
const SPREAD_MS = 3000

const request = (by: string, type: string, atMs = 0, item = 'milk'): Request => ({ by, type, body: { item }, atMs })
const finalRequests = USERS.map(by => request(by, 'list'))

function weather(random: Random): Fault[] {
  const between = SERVERS
  const faults: Fault[] = []
  if (random.chance(0.4)) faults.push({ kind: 'lose', between, chance: random.pick([0.3, 0.7]) })
  if (random.chance(0.4)) faults.push({ kind: 'delay', between, chance: 0.4, byMs: [0, 2000] })
  if (random.chance(0.4)) faults.push({ kind: 'duplicate', between, chance: 0.5, byMs: [0, 2000] })
  if (random.chance(0.3)) {
    const forMs = random.pick([500, 2000, 2000, 15_000])
    faults.push({ kind: 'cut', machines: [random.pick(SERVERS)], atMs: random.pick([0, random.int(0, 2000)]), forMs })
  }
  return faults
}

export const goodDay = (random: Random): Day => ({
  requests: [request('alice', 'add'), request('bob', 'add', random.int(0, 2000), 'tea')],
  finalRequests,
})

function busyDay(random: Random): Day {
  const gapMs = random.pick([10, 300, 700])
  const requests = Array.from({ length: random.int(2, 8) }, (_, index) => {
    const type = index === 0 ? 'add' : random.pick(['add', 'add', 'remove', 'remove', 'list'])
    return request(random.pick(USERS), type, index * gapMs, random.pick(['milk', 'milk', 'milk', 'tea']))
  })
  return { requests, faults: weather(random), finalRequests }
}

/** Both sides change an item that they share, mostly during a partition. It finds merges that pick a winner by time or by count. */
function conflict(random: Random): Day {
  const requests = USERS.filter(() => random.chance(0.7)).map(by => request(by, 'add'))
  for (const by of USERS) {
    const atMs = random.int(3200, 3500)
    const types = random.pick([['add'], ['add'], ['remove'], ['remove'], ['add', 'remove'], ['remove', 'add'], []])
    requests.push(...[...types, 'list'].map((type, index) => request(by, type, atMs + 20 * index)))
  }
  const faults: Fault[] = random.chance(0.8) ? [{ kind: 'cut', machines: ['n1'], atMs: 3150, forMs: 500 }] : []
  return { requests, faults, finalRequests }
}

/** An item is removed while the news of its add is still under way. It finds removals that are forgotten. */
function overtaking(random: Random): Day {
  const by = random.pick(USERS)
  const atMs = random.pick([50, 1100])
  return {
    requests: [request(by, 'add'), request(by, 'remove', atMs)],
    faults: [{ kind: random.pick(['delay', 'duplicate']), between: SERVERS, untilMs: atMs, byMs: 2000 }],
    finalRequests,
  }
}

/** Both shoppers add something in the same millisecond. It finds tags that are not unique. */
function sameMoment(random: Random): Day {
  return {
    requests: [request('alice', 'add'), request('bob', 'add'), request(random.pick(USERS), 'remove', 20)],
    faults: [{ kind: 'cut', machines: ['n1'], forMs: 100 }],
    finalRequests,
  }
}

/** A shared item is removed during a cut of minutes. It finds servers that give up, and tombstones that expire. */
const longCut = (random: Random): Day => ({
  requests: [request(random.pick(USERS), 'add'), request(random.pick(USERS), 'remove', 3200)],
  faults: [{ kind: 'cut', machines: ['n1'], atMs: 3150, forMs: minutes(random) }],
  finalRequests,
})

/** An item is added and removed while every fault is at its worst, each on the heels of the previous one. */
function oneAfterAnother(random: Random): Day {
  const [by, between] = [random.pick(USERS), SERVERS]
  return {
    requests: [request(by, 'add'), request(by, 'remove', random.pick([1100, 2100]))],
    faults: inARow([
      { ...atItsWorst({ kind: random.pick(['delay', 'duplicate']), between, byMs: [0, 2000] }), forMs: 2000 },
      { kind: 'lose', between, forMs: 3000 },
      { kind: 'cut', machines: ['n1'], forMs: 2000 },
    ]),
    finalRequests,
  }
}

/** A shopper comes back after a quiet minute. It finds carts that expire, and gossip that slows down. */
const lateChange = (random: Random): Day =>
  afterQuiet({ requests: [request(random.pick(USERS), 'add')], finalRequests }, random.int(64_000, 69_000), [
    request(random.pick(USERS), random.pick(['add', 'remove']), 0, random.pick(['milk', 'tea'])),
  ])

/** A full cart is emptied during a cut. It finds servers that keep only the latest few tombstones. */
function clearOut(random: Random): Day {
  const by = random.pick(USERS)
  const forEachItem = (type: string, atMs: number) =>
    burst(GROCERIES.length, index => request(by, type, 0, GROCERIES[index]), atMs, 10)
  return {
    requests: [...forEachItem('add', 0), ...forEachItem('remove', 3200)],
    faults: [{ kind: 'cut', machines: ['n1'], atMs: 3150, forMs: 500 }],
    finalRequests,
  }
}

/**
 * Items are removed a few milliseconds apart while a round of gossip arrives, which for most periods is just after 6 s.
 * It finds merges that look for a tombstone before an await, and insert after it.
 */
function duringGossip(random: Random): Day {
  const by = random.pick(USERS)
  const forEachItem = (type: string, atMs: number) => burst(5, index => request(by, type, 0, GROCERIES[index]), atMs, 6)
  return {
    requests: [...forEachItem('add', 0), ...forEachItem('remove', random.int(6005, 6010)), request(by, 'list', 6400)],
    finalRequests,
  }
}

const ordinaryDay = (random: Random): Day =>
  random.pick([busyDay, busyDay, busyDay, conflict, conflict, conflict, overtaking, sameMoment])(random)

/** Changes arrive at any stage of the gossip, and a cut comes and goes at any moment. */
function anyTiming(random: Random): Day {
  const change = (index: number) =>
    request(random.pick(USERS), index === 0 ? 'add' : random.pick(['add', 'add', 'remove', 'remove', 'list']))
  const requests = scatter(random, random.int(4, 10), change, 1500)
  const kind = random.pick(['lose', 'delay', 'duplicate'] as const)
  const faults: Fault[] = [
    { kind, between: SERVERS, chance: 0.5, byMs: [0, anyMs(random, 2000)], untilMs: lengthOf({ requests }) + 500 },
  ]
  if (random.chance(0.5))
    faults.push({
      kind: 'cut',
      machines: ['n1'],
      atMs: soonAfter(random, requests, 500),
      forMs: 1 + anyMs(random, 3000),
    })
  return { requests, faults, finalRequests }
}

/** One name is the beginning of the other, which finds tags that are matched by their prefix. */
function steeredDay(random: Random): Day {
  const types = ['add', 'add', 'remove', 'add', 'remove', 'list']
  const requests = burst(12, index => request(random.pick(USERS), types[index % 6], 0, random.pick(['tea', 'teapot'])))
  const faults = someOf(random, 3, [...badLinks(SERVERS, 2000, 4000), { kind: 'cut', machines: ['n1'], forMs: 40_000 }])
  return { ...steered(requests, faults, 1500), finalRequests }
}

/** One item is removed, and hundreds of removals follow before the cut ends. */
export function bigDay(random: Random): Day {
  const by = random.pick(USERS)
  const secondThoughts = burst(MANY, index => request(by, 'add-and-remove', 0, `item ${index + 1}`), 3220, 15)
  return {
    requests: [request(by, 'add'), request(by, 'remove', 3200), ...secondThoughts],
    faults: [{ kind: 'cut', machines: ['n1'], atMs: 3150, forMs: 15 * MANY + 500 }],
    finalRequests,
  }
}

export const day = (random: Random): Day =>
  mix(random, ordinaryDay, [
    [0.05, longCut],
    [0.04, oneAfterAnother],
    [0.03, lateChange],
    [0.05, clearOut],
    [0.05, duringGossip],
    [0.15, anyTiming],
    [0.1, steeredDay],
  ])

const served = (run: Run, type: string) => run.served.filter(call => USERS.includes(call.from) && call.type === type)
const answered = (calls: Call[]) => calls.filter(({ outcome }) => outcome === 'ok')

// The shopper only checks the form of an answer that comes in time.
const itemsOf = ({ answer }: Call): string[] => (Array.isArray(answer?.items) ? answer.items : [])

const changes = (calls: Call[], item: string, until: Call) =>
  calls.filter(call => call.body.item === item && call.atMs <= until.endMs!)

// The judge cannot see what a server has heard of. It works with a lower and an upper bound, and accepts anything between them.

function mustKnow(run: Run, call: Call, change: Call): boolean {
  if (change.outcome !== 'ok') return false
  if (call.to === change.to) return change.atMs < call.atMs
  // One millisecond allows for rounding.
  const spanMs = SPREAD_MS - 1
  let calmSinceMs = change.atMs
  for (const { atMs, endMs } of run.faults) if (atMs < calmSinceMs + spanMs) calmSinceMs = Math.max(calmSinceMs, endMs)
  return calmSinceMs + spanMs <= call.atMs
}

function mayKnow(run: Run, call: Call, change: Call): boolean {
  if (call.to === change.to) return change.atMs < call.atMs
  return run.messages.some(
    ({ from, to, atMs, receivedMs }) =>
      from === change.to && to === call.to && atMs >= change.atMs && (receivedMs ?? Infinity) <= call.endMs!,
  )
}

function mustCancel(run: Run, remove: Call, add: Call, allAdds: Call[]): boolean {
  // Shoppers only remove what they see, so the server knows of at least one add.
  const adds = changes(allAdds, add.body.item, remove)
  return mustKnow(run, remove, add) || (adds.length === 1 && adds[0] === add)
}

export const rules: Rules = {
  removed(run) {
    const [allAdds, allRemoves] = [served(run, 'add'), served(run, 'remove')]
    for (const list of answered(served(run, 'list')))
      for (const item of itemsOf(list)) {
        const adds = changes(allAdds, item, list)
        if (adds.length === 0) return { atMs: list.endMs, text: `${list.to} lists ${item}, which nobody added` }
        const removes = changes(allRemoves, item, list).filter(remove => mustKnow(run, list, remove))
        if (adds.every(add => removes.some(remove => mustCancel(run, remove, add, adds))))
          return {
            atMs: list.endMs,
            evidenceMs: [removes.at(-1)!.atMs, adds.at(-1)!.atMs],
            text: `${list.to} lists ${item}, although it was removed at ${removes.at(-1)!.to}`,
          }
      }
  },

  kept(run) {
    const [adds, removes] = [answered(served(run, 'add')), served(run, 'remove')]
    for (const list of answered(served(run, 'list')))
      for (const add of adds) {
        const { item } = add.body
        if (itemsOf(list).includes(item) || !mustKnow(run, list, add)) continue
        if (!changes(removes, item, list).some(remove => mayKnow(run, remove, add)))
          return {
            atMs: list.endMs,
            evidenceMs: [add.atMs],
            text: `${list.to} lists no ${item}, but no remove has seen the last add at ${add.to}`,
          }
      }
  },

  agree(run) {
    const [first, second] = run.requests
      .slice(-2)
      .map(({ result }) => [...(result ?? [])].sort().join(' and ') || 'nothing')
    if (first !== second) return { text: `In the end, n1 has ${first}, but n2 has ${second}` }
  },

  fast(run) {
    const failed = run.calls.find(({ from, outcome }) => USERS.includes(from) && outcome !== 'ok')
    return failed && { atMs: failed.endMs, text: `${failed.to} does not complete "${failed.type}" within 100 ms` }
  },
}

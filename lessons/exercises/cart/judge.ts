import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const SERVERS = ['n1', 'n2']
const USERS = ['alice', 'bob']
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

export const day = (random: Random): Day =>
  random.pick([busyDay, busyDay, busyDay, conflict, conflict, conflict, overtaking, sameMoment])(random)

const answered = (run: Run, type: string) =>
  run.calls.filter(call => USERS.includes(call.from) && call.type === type && call.outcome === 'ok')

const changes = (run: Run, type: string, item: string, until: Call) =>
  run.calls.filter(
    call => USERS.includes(call.from) && call.type === type && call.body.item === item && call.atMs <= until.endMs!,
  )

// The judge cannot see what a server has heard of. It works with a lower and an upper bound, and accepts anything between them.

function mustKnow(run: Run, call: Call, change: Call): boolean {
  if (change.outcome !== 'ok') return false
  if (call.to === change.to) return change.atMs < call.atMs
  const calmSince = [change.atMs, ...run.faults.map(({ endMs }) => endMs)].filter(ms => ms >= change.atMs)
  // One millisecond allows for rounding.
  const spanMs = SPREAD_MS - 1
  return calmSince.some(
    ms => ms + spanMs <= call.atMs && !run.faults.some(fault => fault.endMs > ms && fault.atMs < ms + spanMs),
  )
}

function mayKnow(run: Run, call: Call, change: Call): boolean {
  if (call.to === change.to) return change.atMs < call.atMs
  return run.messages.some(
    ({ from, to, atMs, receivedMs }) =>
      from === change.to && to === call.to && atMs >= change.atMs && (receivedMs ?? Infinity) <= call.endMs!,
  )
}

function mustCancel(run: Run, remove: Call, add: Call): boolean {
  // Shoppers only remove what they see, so the server knows of at least one add.
  const adds = changes(run, 'add', add.body.item, remove)
  return mustKnow(run, remove, add) || (adds.length === 1 && adds[0] === add)
}

export const rules: Rules = {
  removed(run) {
    for (const list of answered(run, 'list'))
      for (const item of list.answer.items) {
        const adds = changes(run, 'add', item, list)
        if (adds.length === 0) return { atMs: list.endMs, text: `${list.to} lists ${item}, which nobody added` }
        const removes = changes(run, 'remove', item, list).filter(remove => mustKnow(run, list, remove))
        if (adds.every(add => removes.some(remove => mustCancel(run, remove, add))))
          return {
            atMs: list.endMs,
            text: `${list.to} lists ${item}, although it was removed at ${removes.at(-1)!.to}`,
          }
      }
  },

  kept(run) {
    for (const list of answered(run, 'list'))
      for (const add of answered(run, 'add')) {
        const { item } = add.body
        if (list.answer.items.includes(item) || !mustKnow(run, list, add)) continue
        if (!changes(run, 'remove', item, list).some(remove => mayKnow(run, remove, add)))
          return {
            atMs: list.endMs,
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

import { FIRST_PRICE } from './machines'
import { burst, mix, someOf, steered } from './netsplit-days'
import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const SERVERS = ['web1', 'web2']
const USERS = ['alice', 'bob', 'carol']
const MAX_DELAY_MS = 400

const serversInAnyOrder = (random: Random) => random.pick([SERVERS, [...SERVERS].reverse()])

const look = (by: string, to: string, atMs: number): Request => ({ by, type: 'look', body: { to }, atMs })

const change = (by: string, to: string, atMs: number, step: number): Request => ({
  by,
  type: 'change',
  body: { to, price: FIRST_PRICE + 1 + step },
  atMs,
})

const finalRequests = [0, 1, 2, 3].map(index => ({
  by: 'alice',
  type: 'look',
  atMs: index * 1000,
  body: { to: SERVERS[index % 2], mustHit: index >= 2 },
}))

// Delays add up, so no two faults of a day may match the same message.
const late = (messages: object): Fault => ({ kind: 'delay', byMs: MAX_DELAY_MS, ...messages })

function anyRequests(random: Random): Request[] {
  const spanMs = random.pick([200, 600, 2000])
  return Array.from({ length: random.int(3, 12) }, (_, index) => {
    const [by, atMs, to] = [random.pick(USERS), random.int(0, spanMs), random.pick(SERVERS)]
    return random.chance(0.35) ? change(by, to, atMs, index) : look(by, to, atMs)
  })
}

function ordinary(random: Random): Day {
  const requests = anyRequests(random)
  const between = [...SERVERS, 'db', ...random.pick([[], ['cache']])]
  const byMs = random.pick([[0, MAX_DELAY_MS], MAX_DELAY_MS])
  return { requests, faults: [late({ between, chance: random.pick([0.3, 0.6]), byMs })] }
}

/** Whole changes fit between the steps of one look. Their prices alternate, so a price cannot serve as a version. */
function slowLook(random: Random): Day {
  const [slow, fast] = serversInAnyOrder(random)
  const count = random.pick([1, 2, 3, 3])
  const roundTripMs = 2 * MAX_DELAY_MS
  // How many calls a look makes before its fill depends on the design.
  const calls = random.pick([2, 2, 3, 3, 4])
  const changes = Array.from({ length: count }, (_, index) =>
    change(
      'bob',
      fast,
      (calls + 1 - count + index) * roundTripMs + random.int(0, random.pick([100, MAX_DELAY_MS])),
      index % 2,
    ),
  )
  return {
    requests: [look('alice', slow, MAX_DELAY_MS), ...changes, look('carol', fast, (calls + 2) * roundTripMs)],
    faults: [late({ between: [slow, 'db', 'cache'] })],
  }
}

const lateFill = (server: string): Fault[] => [
  late({ type: 'read', answers: true }),
  late({ type: 'set', from: [server] }),
]

/** Each server makes a change and a look. If their strings can be equal, the late fill mistakes one for the other. */
function twoFills(random: Random): Day {
  const [slow, fast] = serversInAnyOrder(random)
  return {
    requests: [
      change('bob', slow, 0, 0),
      look('alice', slow, 1000),
      change('bob', fast, random.int(1400, 1800), 1),
      look('carol', fast, random.int(1800, 2200)),
    ],
    faults: lateFill(slow),
  }
}

/** A change that waits for a look on its own server has to wait as long as a fill can take. */
function busyServer(random: Random): Day {
  const to = random.pick(SERVERS)
  return {
    requests: [look('alice', to, 0), change('bob', to, random.int(20, 200), 0)],
    faults: [late({ type: 'read' }), late({ type: 'set' })],
  }
}

/** If each change starts a timer, one goes off just before a look, and another between a change and the late fill. */
function timersGoOff(random: Random): Day {
  const [slow, fast] = serversInAnyOrder(random)
  const timerMs = random.pick([1000, 1000, 1500, 2000, 3000, 5000])
  return {
    requests: [
      change('bob', fast, 0, 0),
      change('carol', fast, 600, 1),
      look('alice', slow, timerMs + 100),
      change('bob', fast, timerMs + 300, 2),
      look('carol', fast, timerMs + 1100),
    ],
    faults: lateFill(slow),
  }
}

/** One message of a change is late. Alice looks in the meantime, and Bob as soon as it is confirmed. */
function lookAfterChange(random: Random): Day {
  const [to, other] = serversInAnyOrder(random)
  const atMs = 1000
  return {
    requests: [
      look('alice', other, 0),
      look('alice', other, atMs / 2),
      change('bob', to, atMs, 0),
      look('bob', other, atMs + 1),
      look('alice', other, atMs + random.int(0, MAX_DELAY_MS)),
    ],
    faults: [late({ from: [to], to: [random.pick(['cache', 'cache', 'db', other])], atMs })],
  }
}

export const goodDay = (random: Random): Day => ({ requests: anyRequests(random), finalRequests })

/** A change fits into one late answer, and a second look follows. It finds looks that share a call under way. */
function joinsOldCall(random: Random): Day {
  const to = random.pick(SERVERS)
  const type = random.pick(['read', 'read', 'get'])
  const fill = type === 'get' ? [look('carol', to, 0)] : []
  return {
    requests: [...fill, look('alice', to, 1000), change('bob', random.pick(SERVERS), 1090, 0), look('bob', to, 1091)],
    faults: [late({ type, answers: true, to: [to], atMs: 1000, times: 1 })],
  }
}

/** The prices include 0, which finds servers that take it for an empty cache. */
function steeredDay(random: Random): Day {
  const requests = burst(9, index => {
    const [by, to] = [random.pick(USERS), random.pick(SERVERS)]
    return index % 3
      ? look(by, to, 0)
      : { by, type: 'change', body: { to, price: random.pick([0, 0, FIRST_PRICE, 11]) } }
  })
  const delays = SERVERS.flatMap(server =>
    ['db', 'cache'].map(store => ({ ...late({ between: [server, store], chance: 0.7 }), forMs: 2000 })),
  )
  return steered(requests, someOf(random, 5, delays), 500)
}

/** The answer to one write is late, so a second change overtakes the first between db and cache. */
function crossingChanges(random: Random): Day {
  const [first, second] = [random.pick(SERVERS), random.pick(SERVERS)]
  return {
    requests: [change('alice', first, 0, 0), change('bob', second, random.int(50, 300), 1)],
    faults: [late({ type: 'write', answers: true, times: 1 })],
  }
}

/** A fill is as late as it can be, and so is one step of a change. It finds a change that does not await that step. */
function lateFillAndChange(random: Random): Day {
  const [slow, fast] = serversInAnyOrder(random)
  const [type, lookMs, checkMs] = random.pick([
    ['write', random.int(330, 400), 2000],
    ['delete', 0, 61],
  ] as const)
  return {
    requests: [look('alice', slow, lookMs), change('bob', fast, 60, 0), look('bob', fast, checkMs)],
    faults: [...lateFill(slow), late({ type, from: [fast] })],
  }
}

export const day = (random: Random): Day => ({
  ...mix(random, ordinary, [
    [0.2, slowLook],
    [0.1, twoFills],
    [0.07, busyServer],
    [0.12, timersGoOff],
    [0.08, lookAfterChange],
    [0.06, joinsOldCall],
    [0.1, steeredDay],
    [0.03, crossingChanges],
    [0.08, lateFillAndChange],
  ]),
  finalRequests,
})

const answered = (run: Run, type: string) =>
  run.served.filter(call => USERS.includes(call.from) && call.type === type && call.outcome === 'ok')

const unanswered = (run: Run) =>
  run.calls.find(({ from, endMs, outcome }) => USERS.includes(from) && endMs !== null && outcome !== 'ok')

/** The prices that db has had, in order. An index into them is a version. */
const pricesUntil = (run: Run, untilMs: number): number[] => [
  FIRST_PRICE,
  ...run.notes.filter(({ type, atMs }) => type === 'stored' && atMs <= untilMs).map(({ data }) => data.price),
]

/** The oldest version that can be this change's, or -1. If db has the price already, a change need not write it. */
const versionOf = (run: Run, { body, atMs }: Call, untilMs: number): number =>
  pricesUntil(run, untilMs).indexOf(body.price, pricesUntil(run, atMs).length - 1)

const lastNoteMs = (run: Run, type: string, price: number, untilMs: number) =>
  run.notes.findLast(
    note => note.type === type && (note.data.price ?? note.data.value) === price && note.atMs <= untilMs,
  )?.atMs

export const rules: Rules = {
  fresh(run) {
    const changes = answered(run, 'change')
    for (const { to, atMs, endMs, answer } of answered(run, 'look')) {
      const version = pricesUntil(run, endMs!).lastIndexOf(answer?.price)
      if (version < 0) return { atMs: endMs, text: `${to} answers $${answer?.price}, which db has never had` }
      const newer = changes.find(one => one.endMs! < atMs && versionOf(run, one, run.endMs) > version)
      if (!newer) continue
      const evidenceMs = [
        lastNoteMs(run, 'stored', newer.body.price, newer.endMs!),
        lastNoteMs(run, 'filled', answer.price, endMs!),
        lastNoteMs(run, 'stored', answer.price, endMs!),
        newer.endMs,
      ]
      return {
        atMs: endMs,
        evidenceMs,
        text: `${to} answers $${answer.price} after $${newer.body.price} was confirmed`,
      }
    }
  },

  saved(run) {
    const lost = answered(run, 'change').find(one => versionOf(run, one, one.endMs!) < 0)
    if (lost) return { atMs: lost.endMs, text: `$${lost.body.price} is confirmed, but db does not have it` }
  },

  cached(run) {
    // A user who got no answer makes no more looks, and the server may still be at work on the old one.
    if (unanswered(run)) return
    const fromMs = run.requests.find(({ body }) => body.mustHit)?.atMs ?? Infinity
    const read = run.calls.find(({ to, type, atMs }) => to === 'db' && type === 'read' && atMs >= fromMs)
    if (read) return { atMs: read.atMs, text: `${read.from} reads from db again, although nothing has changed` }
  },

  answered(run) {
    const failed = unanswered(run)
    if (!failed) return
    const limit = failed.outcome === 'timeout' ? ' within 10 s' : ''
    return { atMs: failed.endMs, text: `${failed.to} does not complete the ${failed.type}${limit}` }
  },
}

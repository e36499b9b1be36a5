import { LISTENS_MS } from './machines'
import {
  anyMs,
  badLinks,
  burst,
  inARow,
  longDowntime,
  MANY,
  minutes,
  mix,
  type Spell,
  scatter,
  slowDisks,
  someOf,
  soonAfter,
  steered,
} from './netsplit-days'
import type { Day, Fault, Random, Request, Rules } from './netsplit-judge'

const SERVERS = ['n1', 'n2', 'n3']
const PATIENCE_MS = 5000

const campaign = (server: string, term: number, atMs: number): Request => ({
  by: 'alice',
  type: 'campaign',
  body: { server, term },
  atMs,
})
const cut = (server: string, atMs: number, forMs?: number): Fault => ({ kind: 'cut', machines: [server], atMs, forMs })
const crash = (machine: string, atMs: number): Fault => ({ kind: 'crash', machine, atMs, forMs: 30 })

function busyDay(random: Random): Day {
  const spreadMs = random.pick([10, 10, 200, 1000])
  const requests = [1, 2].flatMap(term =>
    SERVERS.filter(() => random.chance(0.7)).map(id => campaign(id, term, (term - 1) * 300 + random.int(0, spreadMs))),
  )
  const faults: Fault[] = []
  for (const kind of ['lose', 'delay', 'duplicate'] as const)
    if (random.chance(0.4)) faults.push({ kind, between: SERVERS, chance: 0.3 })
  for (const machine of SERVERS)
    if (random.chance(0.3))
      faults.push({
        kind: 'crash',
        machine,
        after: random.pick(['send', 'answer', 'write', 'sync']),
        chance: 0.5,
        forMs: 30,
      })
  return { requests, faults }
}

/** A rival misses an election, and asks for the same term after the winner or its voter has crashed. */
function amnesia(random: Random, [first, voter, rival]: string[]): Day {
  const atMs = random.pick([300, 1500, 12_000])
  const requests = [campaign(first, 1, 0), campaign(rival, 1, atMs)]
  // A newer term in between finds voters that go back to an old one.
  if (random.chance(0.3)) requests.push(campaign(random.pick([first, voter]), 2, 120))
  return { requests, faults: [cut(rival, 0, atMs), crash(random.pick([first, voter]), atMs - 60)] }
}

/** The voter crashes as soon as it has replied, at times to a duplicate. It finds votes that are ahead of the disk. */
function hastyVote(random: Random, [first, voter, rival]: string[]): Day {
  const faults: Fault[] = [
    cut(rival, 0, 1300),
    { kind: 'crash', machine: voter, after: random.pick(['answer', 'answer', 'send']), forMs: 30 },
  ]
  if (random.chance(0.6)) faults.push({ kind: 'duplicate', from: [first], to: [voter], byMs: 3 })
  return { requests: [campaign(first, 1, 0), campaign(rival, 1, 1300)], faults }
}

/** Votes for one term arrive during the campaign for the next. It finds candidates that count them. */
function lateVotes(random: Random, [first, voter, rival]: string[]): Day {
  return {
    requests: [campaign(first, 1, 0), campaign(rival, 2, 100), campaign(first, 2, 250)],
    faults: [{ kind: 'delay', from: [voter, rival], to: [first], byMs: random.int(260, 400) }],
  }
}

/** Two servers have to hold elections by themselves, also after a restart. */
function oneMissing(random: Random, [first, second, missing]: string[]): Day {
  return {
    requests: [campaign(first, 1, 10), campaign(random.pick([first, second]), random.pick([2, 10]), 6000)],
    faults: [
      random.pick<Fault>([cut(missing, 0), { kind: 'crash', machine: missing }]),
      crash(random.pick([first, second]), 5900),
    ],
  }
}

/** A rival is cut off for minutes, and campaigns before or after the cut ends. It finds servers that forget or lose patience. */
function longCut(random: Random, [first, , rival]: string[]): Day {
  const forMs = minutes(random)
  return {
    requests: [campaign(first, 1, 0), campaign(rival, 1, random.pick([300, forMs])), campaign(rival, 2, forMs + 2000)],
    faults: [cut(rival, 0, forMs)],
  }
}

/** The voter's disk is slow, and it crashes as soon as it has replied. It finds servers that sleep instead of awaiting the sync. */
function slowSync(random: Random, [first, voter, rival]: string[]): Day {
  const faults: Fault[] = [
    ...slowDisks([voter], random.pick([400, 800]), 1000),
    cut(rival, 0, 2500),
    { kind: 'crash', machine: voter, after: random.pick(['answer', 'answer', 'answer', 'send']), forMs: 30 },
  ]
  return { requests: [campaign(first, 1, 0), campaign(rival, 1, 2500)], faults }
}

/** The voter crashes again just after its restart. It finds restarts that damage what is on the disk. */
function twoCrashes(random: Random, [first, voter, rival]: string[]): Day {
  const restart = { kind: 'crash', machine: voter, forMs: 30 } as const
  return {
    requests: [campaign(first, 1, 0), campaign(rival, 1, 1300)],
    faults: [cut(rival, 0, 1300), ...inARow([restart, restart], 500, random.pick([25, 200]))],
  }
}

/** A rival misses many elections, and then asks for the first term. It finds servers that remember only the latest few. */
function manyTerms(count: number, [first, , rival]: string[]): Day {
  const endMs = 200 * count + 200
  return {
    requests: [...burst(count, index => campaign(first, index + 1, 0), 0, 200), campaign(rival, 1, endMs)],
    faults: [cut(rival, 0, endMs)],
  }
}

const ordinaryDay = (random: Random, roles: string[]): Day =>
  random.pick([busyDay, busyDay, amnesia, amnesia, amnesia, hastyVote, hastyVote, lateVotes, oneMissing])(random, roles)

/** Campaigns for three terms, in any order, arrive at any stage of one another's syncs, crashes and cuts. */
function anyTiming(random: Random): Day {
  const left = [1, 2, 3].slice(random.int(0, 1)).flatMap(term => SERVERS.map(server => campaign(server, term, 0)))
  const requests = scatter(random, random.int(3, 6), () => left.splice(random.int(0, left.length - 1), 1)[0], 300)
  const faults: Fault[] = [
    { kind: random.pick(['lose', 'delay', 'duplicate']), between: SERVERS, chance: 0.4, byMs: [0, anyMs(random, 600)] },
    cut(random.pick(SERVERS), soonAfter(random, requests, 100), 1 + anyMs(random, 600)),
    {
      kind: 'crash',
      machine: random.pick(SERVERS),
      atMs: soonAfter(random, requests, 200),
      forMs: 1 + anyMs(random, 100),
    },
  ]
  return { requests, faults }
}

/** All servers are down for a long time after an election. It finds restarts that drop an old vote. */
function powerCut(random: Random, [first, , rival]: string[]): Day {
  const forMs = longDowntime(random)
  return {
    requests: [campaign(first, 1, 0), campaign(rival, 1, forMs + 600)],
    faults: [cut(rival, 0, 500), ...SERVERS.map(server => ({ ...crash(server, 500), forMs }))],
  }
}

/** The terms differ in their number of digits, which finds terms that are compared as text. */
function steeredDay(random: Random, roles: string[]): Day {
  const requests = [9, 10, 200].flatMap(term => roles.filter(() => random.chance(0.7)).map(id => campaign(id, term, 0)))
  const troubles = SERVERS.flatMap((machine): Spell[] => [
    { kind: 'crash', machine, forMs: 100 },
    { kind: 'cut', machines: [machine], forMs: 10_000 },
    { kind: 'slow-disk', machine, byMs: random.int(20, 300), forMs: 2000 },
  ])
  return steered(requests, [...someOf(random, 4, troubles), ...someOf(random, 2, badLinks(SERVERS, 1500, 1000))], 500)
}

export const bigDay = (): Day => ({ ...manyTerms(MANY, SERVERS), limitMs: 600 * MANY })

export function day(random: Random): Day {
  const left = [...SERVERS]
  const roles = SERVERS.flatMap(() => left.splice(random.int(0, left.length - 1), 1))
  return mix(random, () => ordinaryDay(random, roles), [
    [0.1, () => longCut(random, roles)],
    [0.06, () => slowSync(random, roles)],
    [0.04, () => twoCrashes(random, roles)],
    [0.04, () => manyTerms(12, roles)],
    [0.15, anyTiming],
    [0.025, () => powerCut(random, roles)],
    [0.1, () => steeredDay(random, roles)],
  ])
}

const victimsOf = (fault: Fault) =>
  fault.kind === 'crash' ? [fault.machine] : fault.kind === 'cut' ? fault.machines : SERVERS

export const rules: Rules = {
  one(run) {
    // A claim counts even if Alice has stopped waiting for it.
    const wins = run.served
      .filter(({ from, answer }) => from === 'alice' && answer?.leader === true)
      .sort((a, b) => a.endMs! - b.endMs!)
    for (const win of wins) {
      const { term } = win.body
      const first = wins.find(({ body }) => body.term === term)!
      if (first === win) continue
      const startMs = Math.min(first.atMs, win.atMs)
      const restart = run.faults.find(
        ({ kind, atMs, endMs }) => kind === 'crash' && atMs >= startMs && endMs < win.endMs!,
      )
      const clue = restart ? `; ${victimsOf(restart)[0]} crashed and restarted during the voting` : ''
      const late = [first, win].find(({ atMs, endMs }) => endMs! - atMs > LISTENS_MS)
      const unheard = late ? `; ${late.to} said so after Alice had stopped waiting` : ''
      return {
        atMs: win.endMs,
        evidenceMs: [first.endMs, restart?.atMs],
        text: `${first.to} and ${win.to} have both won term ${term}${clue}${unheard}`,
      }
    }
  },

  elects(run) {
    for (const request of run.requests) {
      const { server, term } = request.body
      const atMs = Math.min(request.endMs ?? Infinity, request.atMs + PATIENCE_MS)
      if (request.result && atMs === request.endMs) continue
      if (run.requests.some(other => other !== request && other.body.term >= term && other.atMs <= atMs)) continue
      const victims = new Set(
        run.faults.filter(fault => fault.atMs <= atMs && fault.endMs >= request.atMs).flatMap(victimsOf),
      )
      if (victims.size <= 1 && !victims.has(server))
        return { atMs, text: `${server} has no rival and can reach a majority, but has not won term ${term}` }
    }
  },
}

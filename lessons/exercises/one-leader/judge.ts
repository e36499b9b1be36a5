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

export function day(random: Random): Day {
  const left = [...SERVERS]
  const roles = SERVERS.flatMap(() => left.splice(random.int(0, left.length - 1), 1))
  return random.pick([busyDay, busyDay, amnesia, amnesia, amnesia, hastyVote, hastyVote, lateVotes, oneMissing])(
    random,
    roles,
  )
}

const victimsOf = (fault: Fault) =>
  fault.kind === 'crash' ? [fault.machine] : fault.kind === 'cut' ? fault.machines : SERVERS

export const rules: Rules = {
  one(run) {
    const wins = run.notes.filter(({ type }) => type === 'won')
    for (const win of wins) {
      const { server, term } = win.data
      const first = wins.find(({ data }) => data.term === term)!
      if (first === win) continue
      const startMs = run.requests.find(({ body }) => body.term === term)!.atMs
      const restart = run.faults.find(
        ({ kind, atMs, endMs }) => kind === 'crash' && atMs >= startMs && endMs < win.atMs,
      )
      const clue = restart ? `; ${victimsOf(restart)[0]} crashed and restarted during the voting` : ''
      return { atMs: win.atMs, text: `${first.data.server} and ${server} have both won term ${term}${clue}` }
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

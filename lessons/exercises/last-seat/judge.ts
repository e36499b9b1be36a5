import {
  afterQuiet,
  anyMs,
  atItsWorst,
  badLinks,
  burst,
  inARow,
  minutes,
  mix,
  scatter,
  someOf,
  soonAfter,
  steered,
} from './netsplit-days'
import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const OFFICES = ['n1', 'n2', 'n3']
const CUSTOMERS = ['alice', 'bob', 'carol']
const PATIENCE_MS = 10_000

function ordinaryDay(random: Random): Day {
  const spreadMs = random.pick([0, 40, 400, 4000, 40_000])
  const requests = CUSTOMERS.map((by, index) => ({
    by,
    type: 'book',
    body: { office: random.chance(0.75) ? OFFICES[index] : random.pick(OFFICES) },
    atMs: 10 + random.int(0, spreadMs),
  }))
  const faults: Fault[] = []
  if (random.chance(0.75)) {
    const atMs = random.pick([0, 0, random.pick(requests).atMs + random.int(0, 50)])
    faults.push({
      kind: 'cut',
      machines: [random.pick(OFFICES)],
      atMs,
      forMs: random.pick([undefined, undefined, 200, 2000]),
    })
  }
  if (random.chance(0.5)) faults.push({ kind: 'delay', between: OFFICES, chance: random.pick([0.4, 1]) })
  return { requests: random.chance(0.2) ? [random.pick(requests)] : requests, faults }
}

const book = (place: number, atMs: number): Request => ({
  by: CUSTOMERS[place % 3],
  type: 'book',
  body: { office: OFFICES[place % 3] },
  atMs,
})
const cut = (place: number, forMs: number) => ({ kind: 'cut' as const, machines: [OFFICES[place % 3]], forMs })
const LATE = atItsWorst({ kind: 'delay', between: OFFICES, byMs: [0, 300] })

/** Every message is as late as it can be, at times just after a cut. It finds timeouts that are too short. */
function slowNetwork(random: Random): Day {
  const place = random.int(0, 2)
  const cutMs = random.pick([10, 3000])
  return {
    requests: [book(place, cutMs + 10)],
    faults: inARow([cut(place + random.int(0, 2), cutMs), { ...LATE, forMs: PATIENCE_MS }]),
  }
}

/** Customers ask on both sides of a cut that lasts for minutes. It finds offices that sell when they tire of waiting. */
function longCut(random: Random): Day {
  const place = random.int(0, 2)
  const day = {
    requests: [book(place, 10), book(place + 1, random.int(10, 2000))],
    faults: [cut(place, minutes(random))],
  }
  return afterQuiet(day, 2000, [book(place + 2, 0)])
}

/** The first customer comes just after a long cut. It finds offices that have given up on their peers. */
function comeback(random: Random): Day {
  const place = random.int(0, 2)
  return afterQuiet({ requests: [], faults: [cut(place, minutes(random))] }, 10, [book(place, 0)])
}

/** The second customer comes minutes after the sale. It finds holds that expire. */
function latecomer(random: Random): Day {
  const place = random.int(0, 2)
  return afterQuiet({ requests: [book(place, 10)] }, minutes(random), [book(place + random.int(1, 2), 0)])
}

/** A cut begins and ends at any stage of a slow vote. */
function anyTiming(random: Random): Day {
  const first = random.int(0, 2)
  const requests = scatter(random, random.int(1, 3), index => book(first + index, 0), 2000)
  const forMs = random.chance(0.3) ? undefined : 1 + anyMs(random, 3000)
  const faults: Fault[] = [
    { kind: 'cut', machines: [random.pick(OFFICES)], atMs: soonAfter(random, requests, 1500), forMs },
    { kind: 'delay', between: OFFICES, chance: random.pick([0.3, 0.7]), untilMs: 8000 },
  ]
  return { requests, faults }
}

function steeredDay(random: Random): Day {
  const requests = burst(random.int(2, 3), index => ({ ...book(index, 0), body: { office: random.pick(OFFICES) } }))
  const delays = badLinks(OFFICES, 300, 3000).filter(({ kind }) => kind === 'delay')
  return steered(requests, [cut(random.int(0, 2), 1 + anyMs(random, 50_000)), ...someOf(random, 3, delays)], 3000)
}

export const day = (random: Random): Day =>
  mix(random, ordinaryDay, [
    [0.05, slowNetwork],
    [0.05, longCut],
    [0.05, comeback],
    [0.05, latecomer],
    [0.2, anyTiming],
    [0.15, steeredDay],
  ])

const cutsOf = (run: Run, { body }: Request) =>
  run.faults.filter(fault => fault.kind === 'cut' && fault.machines.includes(body.office))

export const rules: Rules = {
  once(run) {
    const sales = run.served
      .filter(call => CUSTOMERS.includes(call.from) && call.answer?.booked === true)
      .sort((a, b) => a.endMs! - b.endMs!)
    const [first, second] = sales
    if (!second) return
    const isHeard = ({ from }: Call) => run.notes.some(({ by, type }) => by === from && type === 'booked')
    const unheard = [first, second].find(sale => !isHeard(sale))
    const clue = unheard ? `; ${unheard.to}'s customer had stopped waiting, but its yes still counts` : ''
    return {
      atMs: second.endMs,
      evidenceMs: [first.endMs],
      text: `${second.to} sells the seat that ${first.to} has already sold${clue}`,
    }
  },

  sells(run) {
    for (const request of run.requests) {
      const atMs = Math.min(request.endMs ?? Infinity, request.atMs + PATIENCE_MS)
      if (request.result && atMs === request.endMs) continue
      if (cutsOf(run, request).some(cut => cut.atMs <= atMs && cut.endMs >= request.atMs)) continue
      const rivals = run.requests.filter(other => other !== request && other.atMs <= atMs)
      if (rivals.every(rival => cutsOf(run, rival).some(cut => cut.atMs <= rival.atMs && cut.endMs >= atMs)))
        return { atMs, text: `${request.body.office} can reach another office, but does not sell the seat` }
    }
  },
}

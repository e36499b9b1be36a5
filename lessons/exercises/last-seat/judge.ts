import type { Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const OFFICES = ['n1', 'n2', 'n3']
const CUSTOMERS = ['alice', 'bob', 'carol']
const PATIENCE_MS = 10_000

export function day(random: Random): Day {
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

const cutsOf = (run: Run, { body }: Request) =>
  run.faults.filter(fault => fault.kind === 'cut' && fault.machines.includes(body.office))

export const rules: Rules = {
  once(run) {
    const [first, second] = run.notes.filter(({ type }) => type === 'booked')
    return (
      second && {
        atMs: second.atMs,
        text: `${second.data.office} sells the seat that ${first.data.office} has already sold`,
      }
    )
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

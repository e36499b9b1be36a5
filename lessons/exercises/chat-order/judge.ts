import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const SERVERS = ['n1', 'n2', 'n3']
const USERS = ['alice', 'bob', 'carol']
const TEXTS = [
  'Lunch?',
  'Sure',
  'Pizza?',
  'Again?',
  'Why not',
  'Noon?',
  'Fine',
  'Coming',
  'Wait',
  'Hurry',
  'Here',
  'Great',
]
const START_MS = 500

const read = (place: number, atMs = 0): Request => ({
  by: USERS[place],
  type: 'read',
  body: { to: SERVERS[place] },
  atMs,
})

export function day(random: Random): Day {
  const requests: Request[] = []
  const first = random.int(0, TEXTS.length - 1)
  const gapsMs = random.pick([[50], [0, 50], [0, 10, 50, 400]])
  let atMs = START_MS
  let place = random.int(0, 2)
  for (const text of [...TEXTS, ...TEXTS].slice(first, first + random.pick([2, 3, 5, 6, 12]))) {
    requests.push({ by: USERS[place], type: 'post', body: { to: SERVERS[place], text }, atMs })
    atMs += random.pick(gapsMs)
    if (random.chance(0.2)) requests.push(read(place, atMs))
    place = random.int(0, 2)
  }
  const faults: Fault[] = []
  for (const machine of SERVERS) {
    const byMs = random.pick([-1, 1]) * random.pick([500, 5000, 60_000])
    if (random.chance(0.5))
      faults.push({ kind: 'clock', machine, byMs, atMs: random.pick([0, 0, random.int(START_MS, atMs)]) })
    // Otherwise performance.now() would be a perfectly synchronised clock.
    if (random.chance(0.2)) faults.push({ kind: 'crash', machine, forMs: random.int(200, 400) })
  }
  if (random.chance(0.6))
    faults.push({ kind: 'delay', between: SERVERS, chance: 0.5, byMs: [0, random.pick([300, 2000])] })
  return { requests, faults, finalRequests: USERS.map((_, place) => read(place)) }
}

const answered = (run: Run, type: string) =>
  run.calls.filter(call => USERS.includes(call.from) && call.type === type && call.outcome === 'ok')

const isFinal = (run: Run, call: Call) => call.atMs >= run.requests.at(-1)!.atMs

function clockClue(run: Run, untilMs: number) {
  const fault = run.faults.find(({ kind, atMs }) => kind === 'clock' && atMs <= untilMs)
  if (fault?.kind !== 'clock') return ''
  return `; ${fault.machine}'s clock ${fault.byMs < 0 ? 'lost' : 'gained'} ${Math.abs(fault.byMs) / 1000} s`
}

export const rules: Rules = {
  causal(run) {
    const reads = answered(run, 'read')
    const posts = answered(run, 'post')
    const known = new Map(
      posts.map(post => {
        const earlier = [...reads, ...posts].filter(({ from, atMs }) => from === post.from && atMs < post.atMs)
        return [post.body.text, new Set(earlier.flatMap(call => call.body.text ?? call.answer.texts))]
      }),
    )
    for (const { to, answer, endMs } of reads) {
      const texts: string[] = answer.texts
      for (const [index, text] of texts.entries()) {
        const cause = texts.slice(index + 1).find(other => known.get(text)?.has(other))
        if (cause)
          return {
            atMs: endMs,
            text: `"${text}" was written after seeing "${cause}", but ${to} shows it first${clockClue(run, endMs!)}`,
          }
      }
    }
  },

  complete(run) {
    const posts = answered(run, 'post')
    const written = new Set(run.requests.map(({ body }) => body.text))
    for (const call of answered(run, 'read')) {
      const texts: string[] = call.answer.texts
      const extra = texts.find((text, index) => !written.has(text) || texts.indexOf(text) !== index)
      if (extra !== undefined)
        return { atMs: call.endMs, text: `${call.to} shows "${extra}" more often than it was posted` }
      const due = isFinal(run, call) ? posts : posts.filter(({ to, atMs }) => to === call.to && atMs < call.atMs)
      const missing = due.find(({ body }) => !texts.includes(body.text))
      if (missing) return { atMs: call.endMs, text: `${call.to} does not show "${missing.body.text}"` }
    }
  },

  agree(run) {
    const [first, ...others] = answered(run, 'read').filter(call => isFinal(run, call))
    const other = others.find(({ answer }) => `${answer.texts}` !== `${first.answer.texts}`)
    return other && { text: `In the end, ${first.to} and ${other.to} show different conversations` }
  },

  fast(run) {
    const failed = run.calls.find(({ from, outcome }) => USERS.includes(from) && outcome !== 'ok')
    return failed && { atMs: failed.endMs, text: `${failed.to} does not complete "${failed.type}" within 100 ms` }
  },
}

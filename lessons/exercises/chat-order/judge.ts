import {
  afterQuiet,
  anyMs,
  atItsWorst,
  badLinks,
  burst,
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
const DAY_MS = 86_400_000

const read = (place: number, atMs = 0): Request => ({
  by: USERS[place],
  type: 'read',
  body: { to: SERVERS[place] },
  atMs,
})

const post = (place: number, text: string, atMs = 0): Request => ({
  by: USERS[place % 3],
  type: 'post',
  body: { to: SERVERS[place % 3], text },
  atMs,
})
const finalRequests = USERS.map((_, place) => read(place))

function ordinaryDay(random: Random): Day {
  const requests: Request[] = []
  const first = random.int(0, TEXTS.length - 1)
  const gapsMs = random.pick([[50], [0, 50], [0, 10, 50, 400]])
  let atMs = START_MS
  let place = random.int(0, 2)
  for (const text of [...TEXTS, ...TEXTS].slice(first, first + random.pick([2, 3, 5, 6, 12]))) {
    requests.push(post(place, text, atMs))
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
  return { requests, faults, finalRequests }
}

/** Clocks jump by days or months between the posts. It finds servers that trust a clock up to some limit. */
function wildClocks(random: Random): Day {
  const place = random.int(0, 2)
  const jump = (turn: number, sign: number): Fault => ({
    kind: 'clock',
    machine: SERVERS[(place + turn) % 3],
    byMs: sign * random.pick([2, 40, 400]) * DAY_MS,
    atMs: turn * 3500,
  })
  return {
    requests: TEXTS.slice(0, 3).map((text, turn) => post(place + turn, text, START_MS + turn * 3500)),
    faults: [jump(0, 1), jump(1, -1), jump(2, random.pick([-1, 1]))],
    finalRequests,
  }
}

/**
 * Two questions take as long as they can to reach one server. The reply overtakes them, and is answered there just
 * before they arrive. It finds servers that wait and hope.
 */
function longestDelay(random: Random): Day {
  const place = random.int(0, 2)
  const to = [SERVERS[(place + 2) % 3]]
  return {
    requests: [
      post(place, 'Lunch?', START_MS),
      post(place, 'Pizza?', START_MS),
      post(place + 1, 'Sure', START_MS + 150),
      post(place + 2, 'Great', START_MS + 1950),
    ],
    faults: [atItsWorst({ kind: 'delay', from: [SERVERS[place]], to, byMs: [0, 2000] })],
    finalRequests,
  }
}

/** A reply comes minutes later, from a server whose clock is behind. It finds servers that forget posts or counters. */
function lateReply(random: Random): Day {
  const place = random.int(0, 2)
  const requests = [post(place, 'Lunch?', START_MS), post(place, 'Pizza?', START_MS)]
  const replier = random.int(0, 2)
  const faults: Fault[] = [{ kind: 'clock', machine: SERVERS[replier], byMs: -2 * DAY_MS, atMs: 1000 }]
  return afterQuiet({ requests, faults, finalRequests }, minutes(random), [post(replier, 'Sure')])
}

/** A post with a long history reaches a server that is busy posting. It finds counters that are set back after an await. */
function crossingPosts(random: Random): Day {
  const place = random.int(0, 2)
  return {
    requests: [
      ...burst(5, index => post(place, TEXTS[index]), START_MS),
      post(place, TEXTS[5], 1500),
      ...burst(4, index => post(place + 1, TEXTS[6 + index]), 1505),
    ],
    faults: [{ kind: 'delay', from: [SERVERS[place]], to: [SERVERS[(place + 1) % 3]], byMs: 2000, untilMs: 1400 }],
    finalRequests,
  }
}

/** One user posts many times in a row. It finds servers that keep or pass on only the latest few posts. */
function monologue(random: Random): Day {
  const place = random.int(0, 2)
  return { requests: burst(24, index => post(place, `Line ${index + 1}`), START_MS), finalRequests }
}

/** Posts and reads arrive at any stage of one another, and a clock jumps several times among them. */
function anyTiming(random: Random): Day {
  const postOrRead = (index: number) =>
    random.chance(0.7) ? post(random.int(0, 2), TEXTS[index]) : read(random.int(0, 2))
  const requests = scatter(random, random.int(4, TEXTS.length), postOrRead, 1000)
  const machine = random.pick(SERVERS)
  const jumps = Array.from(
    { length: random.int(0, 3) },
    (): Fault => ({
      kind: 'clock',
      machine,
      byMs: random.pick([-1, 1]) * (1 + anyMs(random, 5000)),
      atMs: soonAfter(random, requests, 100),
    }),
  )
  const untilMs = lengthOf({ requests }) + 100
  const delay: Fault = { kind: 'delay', between: SERVERS, chance: 0.5, byMs: [0, anyMs(random, 2000)], untilMs }
  return { requests, faults: [delay, ...jumps.sort((a, b) => a.atMs! - b.atMs!)], finalRequests }
}

function steeredDay(random: Random): Day {
  const requests = TEXTS.map(text => (random.chance(0.8) ? post(random.int(0, 2), text) : read(random.int(0, 2))))
  const delays = badLinks(SERVERS, 2000, 3000).filter(({ kind }) => kind === 'delay')
  const jumps = SERVERS.map(
    (machine): Fault => ({ kind: 'clock', machine, byMs: random.pick([-1, 1]) * (1 + anyMs(random, 60_000)) }),
  )
  return { ...steered(requests, [...someOf(random, 3, delays), ...jumps], 1000), finalRequests }
}

/** A longer monologue, without a look at the chat between the posts. It also finds clocks that wrap around. */
export function bigDay(random: Random): Day {
  const place = random.int(0, 2)
  const line = (index: number) => ({ ...post(place, `Line ${index + 1}`), type: 'post-blindly' })
  return { requests: burst(MANY, line, START_MS), finalRequests }
}

export const day = (random: Random): Day =>
  mix(random, ordinaryDay, [
    [0.05, wildClocks],
    [0.04, longestDelay],
    [0.045, lateReply],
    [0.045, monologue],
    [0.04, crossingPosts],
    [0.2, anyTiming],
    [0.12, steeredDay],
  ])

const answered = (run: Run, type: string) =>
  run.served.filter(call => USERS.includes(call.from) && call.type === type && call.outcome === 'ok')

// A user only checks the form of an answer that comes in time.
const readsOf = (run: Run) => answered(run, 'read').filter(({ answer }) => Array.isArray(answer?.texts))

const isFinal = (run: Run, call: Call) => call.atMs >= run.requests.at(-1)!.atMs

function clockClue(run: Run, untilMs: number) {
  const fault = run.faults.find(({ kind, atMs }) => kind === 'clock' && atMs <= untilMs)
  if (fault?.kind !== 'clock') return ''
  const ms = Math.abs(fault.byMs)
  const amount = ms < DAY_MS ? `${ms / 1000} s` : `${ms / DAY_MS} days`
  return `; ${fault.machine}'s clock ${fault.byMs < 0 ? 'lost' : 'gained'} ${amount}`
}

export const rules: Rules = {
  causal(run) {
    const reads = readsOf(run)
    const posts = answered(run, 'post')
    const known = new Map(
      posts.map(post => {
        const earlier = [...reads, ...posts].filter(({ from, endMs }) => from === post.from && endMs! <= post.atMs)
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
            evidenceMs: answered(run, 'post')
              .filter(({ body }) => body.text === text || body.text === cause)
              .map(({ atMs }) => atMs),
            text: `"${text}" was written after seeing "${cause}", but ${to} shows it first${clockClue(run, endMs!)}`,
          }
      }
    }
  },

  complete(run) {
    const posts = answered(run, 'post')
    const written = new Set(run.requests.map(({ body }) => body.text))
    for (const call of readsOf(run)) {
      const texts: string[] = call.answer.texts
      const extra = texts.find((text, index) => !written.has(text) || texts.indexOf(text) !== index)
      if (extra !== undefined)
        return { atMs: call.endMs, text: `${call.to} shows "${extra}" more often than it was posted` }
      const due = isFinal(run, call) ? posts : posts.filter(({ to, atMs }) => to === call.to && atMs < call.atMs)
      const missing = due.find(({ body }) => !texts.includes(body.text))
      if (missing)
        return { atMs: call.endMs, evidenceMs: [missing.atMs], text: `${call.to} does not show "${missing.body.text}"` }
    }
  },

  agree(run) {
    const [first, ...others] = readsOf(run).filter(call => isFinal(run, call))
    const other = others.find(({ answer }) => `${answer.texts}` !== `${first.answer.texts}`)
    return other && { text: `In the end, ${first.to} and ${other.to} show different conversations` }
  },

  fast(run) {
    const failed = run.calls.find(({ from, outcome }) => USERS.includes(from) && outcome !== 'ok')
    return failed && { atMs: failed.endMs, text: `${failed.to} does not complete "${failed.type}" within 100 ms` }
  },
}

import type { Call, Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

const SERVERS = ['n1', 'n2', 'n3']
const USERS = ['alice', 'bob', 'carol']

const request = (place: number, type: string, atMs = 0): Request => ({
  by: USERS[place],
  type,
  body: { to: SERVERS[place] },
  atMs,
})
const finalRequests = USERS.map((_, place) => request(place, 'count'))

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
  requests: [0, 1500, 3000].map(atMs => request(random.int(0, 2), 'like', atMs)),
  finalRequests,
})

/** One server takes likes while another is watched. It finds old gossip that overwrites newer gossip. */
function overtaking(random: Random): Day {
  const place = random.int(0, 2)
  const likes = [0, 1100].map(atMs => request(place, 'like', atMs))
  const counts = [1400, 1700, 2100, 2400, 2700, 2990].map(atMs => request((place + 1) % 3, 'count', atMs))
  return {
    requests: [...likes, ...counts],
    faults: [{ kind: random.pick(['delay', 'duplicate']), between: SERVERS, untilMs: 1100, byMs: [1200, 1950] }],
    finalRequests,
  }
}

/** Everybody likes the video at one server at once. It finds timestamps that are used as ids. */
function burst(random: Random): Day {
  const like = request(random.int(0, 2), 'like')
  return { requests: USERS.map(by => ({ ...like, by })), finalRequests }
}

export function day(random: Random): Day {
  if (random.chance(0.15)) return overtaking(random)
  if (random.chance(0.09)) return burst(random)
  const spreadMs = random.pick([0, 200, 2500])
  const requests = Array.from({ length: random.int(2, 8) }, () =>
    request(random.int(0, 2), random.pick(['like', 'like', 'count']), random.int(0, spreadMs)),
  )
  return { requests, faults: weather(random), finalRequests }
}

const answered = (run: Run, type: string) =>
  run.calls.filter(call => USERS.includes(call.from) && call.type === type && call.outcome === 'ok')

export const rules: Rules = {
  once(run) {
    for (const { to, answer, endMs } of answered(run, 'count')) {
      const { length } = run.requests.filter(({ type, atMs }) => type === 'like' && atMs <= endMs!)
      if (answer.likes > length)
        return { atMs: endMs, text: `${to} counts ${answer.likes}, but the true count is ${length}` }
    }
  },

  all(run) {
    const likes = answered(run, 'like')
    const finalMs = run.requests.at(-1)!.atMs
    const short = answered(run, 'count').find(({ atMs, answer }) => atMs >= finalMs && answer.likes < likes.length)
    if (!short) return
    const shares = [...new Set(likes.map(({ to }) => to))].map(
      id => `${likes.filter(({ to }) => to === id).length} at ${id}`,
    )
    return {
      atMs: short.endMs,
      text: `${short.to} still counts ${short.answer.likes}, but users gave ${shares.join(' and ')}`,
    }
  },

  grows(run) {
    const counts = answered(run, 'count')
    for (const { to, answer, atMs, endMs } of counts) {
      const isEarlier = (call: Call) => call.to === to && call.atMs < atMs
      const known = Math.max(
        answered(run, 'like').filter(isEarlier).length,
        ...counts.filter(isEarlier).map(call => call.answer.likes),
      )
      if (answer.likes < known)
        return { atMs: endMs, text: `${to} counts ${answer.likes}, but it already knew of ${known}` }
    }
  },

  fast(run) {
    const failed = run.calls.find(({ from, outcome }) => USERS.includes(from) && outcome !== 'ok')
    return failed && { atMs: failed.endMs, text: `${failed.to} does not complete "${failed.type}" within 100 ms` }
  },
}

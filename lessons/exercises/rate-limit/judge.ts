import type { Day, Fault, Random, Rules } from './netsplit-judge'

const GUESTS = ['Bob', 'Carol', 'Dave', 'Erin', 'Frank', 'Grace', 'Heidi']

export function day(random: Random): Day {
  const spreadMs = random.pick([0, 500, 500, 4000])
  const requests = GUESTS.slice(0, random.int(2, 7)).map((guest, index) => ({
    by: 'alice',
    type: 'invite',
    body: { guest },
    atMs: index === 0 ? 0 : random.int(0, spreadMs),
  }))
  const faults = Array.from(
    { length: random.int(1, 3) },
    (_, index): Fault => ({
      kind: 'event',
      machines: ['mailer'],
      type: 'limit',
      body: { count: random.pick([1, 1, 2, index === 0 ? 3 : 10]), seconds: random.pick([0.5, 1, 1, 2, 3, 12]) },
      atMs: index === 0 ? 0 : random.int(100, 4000),
    }),
  )
  return { requests, faults }
}

export const rules: Rules = {
  once(run) {
    const sentMs = new Map<string, number>()
    for (const { data, atMs } of run.notes.filter(({ type }) => type === 'sent')) {
      if (sentMs.has(data.guest)) return { atMs, text: `${data.guest} gets a second email` }
      if (!run.requests.some(({ body }) => body.guest === data.guest))
        return { atMs, text: `Alice did not invite ${data.guest}` }
      sentMs.set(data.guest, atMs)
    }
    for (const { body, endMs } of run.requests)
      if (endMs !== null && (sentMs.get(body.guest) ?? Infinity) > endMs)
        return { atMs: endMs, text: `Alice has her answer, but ${body.guest} has no email` }
  },

  polite(run) {
    let wait = { fromMs: 0, untilMs: 0 }
    for (const { data, atMs } of run.notes.filter(({ type }) => type === 'refused')) {
      if (atMs >= wait.untilMs) wait = { fromMs: atMs, untilMs: data.untilMs }
      else if (atMs > wait.fromMs + 50)
        return { atMs, text: `The app was told to wait, but calls ${Math.ceil(wait.untilMs - atMs)} ms too early` }
    }
  },

  prompt(run) {
    // The task's second, and time for the messages to travel.
    const idleMs = 1100
    for (const { body, atMs: askedMs, endMs } of run.requests) {
      let dueMs = askedMs + idleMs
      for (const { data, atMs } of run.notes)
        if (atMs <= dueMs) dueMs = Math.max(dueMs, (data.untilMs ?? atMs) + idleMs)
      if (dueMs < (endMs ?? Infinity))
        return {
          atMs: Math.min(dueMs, run.endMs),
          text: `The mailer has been free for 1 s, but the invitation for ${body.guest} is still open`,
        }
    }
  },
}

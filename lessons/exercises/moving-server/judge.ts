import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

export function day(random: Random): Day {
  const ttlMs = random.pick([2000, 2000, 5000, 20_000])
  const gapMs = ttlMs * random.pick([0.13, 0.13, 0.45, 0.7, 1.4])
  const requests = Array.from({ length: gapMs > ttlMs ? 3 : random.int(4, 8) }, (_, index) => ({
    by: 'alice',
    type: 'ask',
    body: { item: random.pick(['tea', 'coffee']) },
    atMs: Math.round(index * gapMs),
  }))
  const faults: Fault[] = []
  let atMs = random.pick([random.int(10, 40), 100, random.int(100, ttlMs)])
  for (let moves = random.pick([0, 1, 1, 2, 3]); moves > 0; moves--) {
    const old = random.pick(['still answers', 'still answers', 'goes silent', 'refuses'])
    faults.push({ kind: 'event', machines: ['dns', 'east', 'west'], type: 'move', body: { old }, atMs })
    atMs += random.int(4000, 6000)
  }
  return { setup: { ttlMs, salt: random.int(1, 996) }, requests, faults }
}

const notesOf = (run: Run, kind: string, fromMs: number, toMs: number) =>
  run.notes.filter(({ type, atMs }) => type === kind && atMs >= fromMs && atMs <= toMs)

export const rules: Rules = {
  current(run) {
    const { ttlMs } = run.setup
    for (const { body, result, atMs: askedMs, endMs: atMs } of run.requests) {
      if (!result || atMs === null) continue
      const sources = notesOf(run, 'priced', askedMs, atMs).filter(
        ({ data }) => data.item === body.item && data.price === result.price,
      )
      if (sources.length === 0) return { atMs, text: 'The service did not give this price for this quote' }
      const staleMs = Math.min(...sources.map(note => note.atMs - (note.data.movedMs ?? Infinity)))
      if (staleMs > ttlMs + 500)
        return {
          atMs,
          text: `The service left this address ${(staleMs / 1000).toFixed(1)} s ago; the TTL is ${ttlMs / 1000} s`,
        }
    }
  },

  answered(run) {
    const failed = run.requests.find(({ result }) => !result)
    return failed && { atMs: failed.endMs, text: 'Alice gets no price, although the service is up' }
  },

  cached(run) {
    const { ttlMs } = run.setup
    for (const { atMs } of notesOf(run, 'resolved', 0, Infinity)) {
      const count = notesOf(run, 'resolved', atMs - ttlMs, atMs).length
      // The app only learns of a silent failure when its call times out.
      if (count > 4 + notesOf(run, 'failed', atMs - ttlMs - 3000, atMs).length)
        return { atMs, text: `The app resolves ${count} times within one TTL of ${ttlMs / 1000} s` }
    }
  },
}

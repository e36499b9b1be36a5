import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

const WORKERS = ['w1', 'w2']
const WORDS = [
  ['fox', 'owl'],
  ['cat', 'bee'],
  ['hen', 'elk'],
  ['ant', 'yak'],
]

export function day(random: Random): Day {
  const requests = WORDS.slice(0, random.pick([2, 2, 3, 4])).map((words, index) => ({
    by: WORKERS[index % 2],
    type: 'edit',
    body: { words: words.slice(0, random.pick([1, 1, 2])), workMs: random.pick([50, 350]) },
    atMs: index * 20,
  }))
  // A little over one lease puts the latecomer into the middle of the next holder's work.
  const lateMs = random.pick([random.int(900, 1300), random.int(900, 1300), random.int(500, 3000)])
  const faults = random.pick<Fault[]>([
    [{ kind: 'pause', machine: 'w1', after: 'receive', type: 'read', forMs: lateMs }],
    [{ kind: 'pause', machine: random.pick(WORKERS), atMs: random.int(30, 1500), forMs: lateMs }],
    [{ kind: 'delay', type: 'read', answers: false, chance: 0.7, times: 1, byMs: lateMs }],
    [{ kind: 'delay', type: 'write', answers: false, chance: 0.7, times: 1, byMs: lateMs }],
    [{ kind: 'delay', from: ['lock'], to: ['storage'], atMs: 80, times: 1, byMs: random.int(700, 950) }],
    [{ kind: 'delay', chance: 0.25, byMs: [0, lateMs] }],
  ])
  return { requests, faults, finalRequests: [{ by: 'w2', type: 'edit', body: { words: [] } }] }
}

const accesses = (run: Run) => run.calls.filter(({ from, to }) => WORKERS.includes(from) && to === 'storage')

export const rules: Rules = {
  kept(run) {
    const done = accesses(run).filter(({ outcome }) => outcome === 'ok')
    for (const read of done.filter(({ type }) => type === 'read'))
      for (const { from, body, atMs } of done.filter(({ type, endMs }) => type === 'write' && endMs! < read.atMs)) {
        const word = body.text.split(' ').at(-1)
        if (read.answer.text.includes(word)) continue
        const other = done.find(call => call.body.text === read.answer.text && call.endMs! > atMs)
        const fate = other
          ? `${other.from} (token ${other.body.token}) never saw it and wrote "${other.body.text}"`
          : 'it is gone from the text'
        return { atMs: read.endMs, text: `${from}'s "${word}" (token ${body.token}) was confirmed, but ${fate}` }
      }
  },

  exact: run =>
    run.linearizable(
      accesses(run).map(call =>
        call.type === 'read'
          ? { call, kind: 'read', value: call.answer?.text }
          : { call, kind: 'write', value: call.body.text },
      ),
      { initial: '' },
    ),

  serves(run) {
    for (const { from, type, body, outcome, endMs } of accesses(run)) {
      if (outcome === 'timeout') return { atMs: endMs, text: `storage does not answer ${from}'s ${type}` }
      if (outcome === 'refused' && !run.notes.some(({ data, atMs }) => data.token === body.token && atMs <= endMs!))
        return { atMs: endMs, text: `storage refuses token ${body.token}, although that lease is still running` }
    }
    const stalled = run.faults.length === 0 && accesses(run).find(({ outcome }) => outcome === 'refused')
    if (stalled)
      return {
        atMs: stalled.endMs,
        text: `storage keeps ${stalled.from} waiting until its lease is over, and then refuses`,
      }
  },
}

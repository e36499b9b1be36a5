import { anyMs, atItsWorst, burst, MANY, minutes, mix, scatter, slowDisks, someOf, steered } from './netsplit-days'
import type { Call, Day, Fault, Random, Request, Rules } from './netsplit-judge'

const WORKERS = ['w1', 'w2']
const WORDS = [
  ['fox', 'owl'],
  ['cat', 'bee'],
  ['hen', 'elk'],
  ['ant', 'yak'],
]

const edit = (by: string, words: string[], atMs = 0): Request => ({
  by,
  type: 'edit',
  body: { words, workMs: 50 },
  atMs,
})
const finalRequests = [edit('w2', [])]

function ordinaryDay(random: Random): Day {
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
  return { requests, faults, finalRequests }
}

const TWO_EDITS = [edit('w1', ['fox']), edit('w2', ['cat'], 20)]
const freeze = (forMs: number): Fault => ({ kind: 'pause', machine: 'w1', after: 'receive', type: 'read', forMs })

/** A worker freezes for minutes between its read and its write. It finds fences that expire. */
const longFreeze = (random: Random): Day => ({ requests: TWO_EDITS, faults: [freeze(minutes(random))], finalRequests })

/** Many leases come and go while a worker is frozen. It finds storages that remember only the latest few tokens. */
const manyLeases = (count: number): Day => ({
  requests: [...TWO_EDITS, ...burst(count, () => edit('w2', []), 1500, 1000)],
  faults: [freeze(1000 * count + 2000)],
  finalRequests,
})

/** Messages are as late as they can be, at times on top of a freeze. It finds timeouts that are too short. */
function longestDelay(random: Random): Day {
  const type = random.pick(['write', 'current', undefined])
  const faults: Fault[] = [atItsWorst({ kind: 'delay', type, byMs: [0, 3000], untilMs: 15_000 })]
  if (type === 'write') faults.push(freeze(random.pick([500, 2000])))
  return { requests: TWO_EDITS, faults, finalRequests }
}

/** A sync outlasts the lease. It finds storages that wait for their disk between the check and the write. */
const slowSync = (random: Random): Day => ({
  requests: TWO_EDITS,
  faults: slowDisks(['storage'], random.int(1000, 1495), 1000, 60),
  finalRequests,
})

/** An old write and the next holder's read arrive within moments. It finds even a short wait after the check. */
function closeRaces(): Day {
  const startOf = (round: number) => round * 2500
  return {
    requests: WORDS.flatMap(([first, second], round) => [
      edit('w1', [first], startOf(round)),
      edit('w2', [second], startOf(round) + 20),
    ]),
    // w1 freezes before its write and w2 before its read, and they wake up 2 ms apart.
    faults: WORDS.flatMap((_, round): Fault[] => [
      { kind: 'pause', machine: 'w1', atMs: startOf(round) + 65, forMs: 1100 },
      { kind: 'pause', machine: 'w2', atMs: startOf(round) + 967, forMs: 200 },
    ]),
    finalRequests,
  }
}

/** Both workers freeze at any point of their edits, while messages are late by any amount. */
function anyTiming(random: Random): Day {
  const editOf = (index: number): Request => ({
    by: WORKERS[index % 2],
    type: 'edit',
    body: { words: WORDS[index].slice(0, random.int(1, 2)), workMs: 1 + anyMs(random, 350) },
  })
  const requests = scatter(random, random.int(2, WORDS.length), editOf, 1500)
  const freezes = WORKERS.map(
    (machine): Fault => ({
      kind: 'pause',
      machine,
      after: random.pick(['receive', 'send']),
      chance: 0.3,
      times: 2,
      forMs: random.int(500, 2500),
    }),
  )
  const delay: Fault = { kind: 'delay', chance: random.pick([0.1, 0.3]), byMs: [0, random.pick([30, 1200, 3000])] }
  return { requests, faults: [...freezes, delay], finalRequests }
}

/** Tokens skip numbers here, which finds storages that expect the very next one. */
function steeredDay(random: Random): Day {
  const requests = WORDS.map((words, index) => edit(WORKERS[index % 2], words))
  const freezes = [...WORKERS, ...WORKERS].map(
    (machine): Fault => ({ kind: 'pause', machine, forMs: 900 + anyMs(random, 3000) }),
  )
  const delays = someOf(random, 2, [{ kind: 'delay', from: WORKERS, byMs: [0, 3000], forMs: 1000 }])
  return { ...steered(requests, [...freezes, ...delays], 1000), setup: { tokenStep: random.int(2, 60) }, finalRequests }
}

export const bigDay = (): Day => ({ ...manyLeases(MANY), limitMs: 2000 * MANY })

export const day = (random: Random): Day =>
  mix(random, ordinaryDay, [
    [0.05, longFreeze],
    [0.04, () => manyLeases(11)],
    [0.04, longestDelay],
    [0.05, slowSync],
    [0.045, closeRaces],
    [0.2, anyTiming],
    [0.12, steeredDay],
  ])

const accesses = (calls: Call[]) => calls.filter(({ from, to }) => WORKERS.includes(from) && to === 'storage')

export const rules: Rules = {
  kept(run) {
    const done = accesses(run.served).filter(({ outcome }) => outcome === 'ok')
    for (const read of done.filter(({ answer, type }) => type === 'read' && typeof answer?.text === 'string'))
      for (const { from, body, atMs, endMs } of done.filter(
        ({ type, endMs }) => type === 'write' && endMs! < read.atMs,
      )) {
        const word = body.text.split(' ').at(-1)
        if (read.answer.text.includes(word)) continue
        const other = done.find(call => call.body.text === read.answer.text && call.endMs! > atMs)
        const fate = other
          ? `${other.from} (token ${other.body.token}) never saw it and wrote "${other.body.text}"`
          : 'it is gone from the text'
        // The read only reveals the loss, so the story stops at the write that caused it.
        const lostMs = other ? Math.max(other.endMs!, endMs!) : read.endMs
        return {
          atMs: lostMs,
          evidenceMs: [atMs, other?.atMs, endMs],
          text: `${from}'s "${word}" (token ${body.token}) was confirmed, but ${fate}`,
        }
      }
  },

  exact: run =>
    run.linearizable(
      accesses(run.served).map(call =>
        call.type === 'read'
          ? { call, kind: 'read', value: call.answer?.text }
          : { call, kind: 'write', value: call.body.text },
      ),
      { initial: '' },
    ),

  serves(run) {
    for (const { from, type, body, outcome, endMs } of accesses(run.calls)) {
      if (outcome === 'timeout') return { atMs: endMs, text: `storage does not answer ${from}'s ${type}` }
      if (outcome === 'refused' && !run.notes.some(({ data, atMs }) => data.token === body.token && atMs <= endMs!))
        return { atMs: endMs, text: `storage refuses token ${body.token}, although that lease is still running` }
    }
    const stalled = run.faults.length === 0 && accesses(run.calls).find(({ outcome }) => outcome === 'refused')
    if (stalled)
      return {
        atMs: stalled.endMs,
        text: `storage keeps ${stalled.from} waiting until its lease is over, and then refuses`,
      }
  },
}

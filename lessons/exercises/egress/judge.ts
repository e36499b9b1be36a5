import { documentOf } from './machines'
import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

const between = ['paris', 'boston']

function puts(random: Random, count: number, bytes: number): Day {
  const keys = ['home', 'news', 'shop', 'help', 'jobs', 'blog'].slice(0, random.pick([1, 2, 6, 6]))
  const gapMs = random.pick([10, 60, 300, 700])
  // Sometimes a key goes back to an earlier value.
  const values = random.pick([2, 99, 99])
  const requests = Array.from({ length: count }, (_, index) => ({
    by: 'alice',
    type: 'put',
    body: { key: keys[index % keys.length], label: `v${1 + (Math.floor(index / keys.length) % values)}`, bytes },
    atMs: index * gapMs + random.int(0, gapMs - 1),
  }))
  return { requests, finalRequests: [{ by: 'bob', type: 'read' }] }
}

/** Puts so far apart that shipping the whole table is too costly, however rarely it is done. */
function growingTable(): Day {
  const requests = Array.from({ length: 14 }, (_, index) => ({
    by: 'alice',
    type: 'put',
    body: { key: `page-${index + 1}`, label: 'v1', bytes: 2000 },
    atMs: index * 4000,
  }))
  return { requests, finalRequests: [{ by: 'bob', type: 'read' }] }
}

export const goodDay = (random: Random): Day => puts(random, 3, 20)

export function day(random: Random): Day {
  // Faults make traffic free, so it takes days without any to test the budget.
  if (random.chance(0.06)) return growingTable()
  if (random.chance(0.1)) return puts(random, 10, 2000)
  // An early change arrives after all the later ones.
  if (random.chance(0.25))
    return {
      ...puts(random, 4, 2000),
      faults: [{ kind: random.pick(['delay', 'duplicate']), between, times: 2, byMs: 3000 }],
    }
  const faults: Fault[] = []
  if (random.chance(0.5)) faults.push({ kind: 'lose', between, chance: random.pick([0.2, 0.5]) })
  if (random.chance(0.5)) faults.push({ kind: 'delay', between, chance: 0.4, byMs: [0, random.pick([400, 3000])] })
  if (random.chance(0.3)) faults.push({ kind: 'duplicate', between, chance: 0.5, byMs: [0, 3000] })
  if (random.chance(0.3))
    faults.push({ kind: 'cut', machines: ['boston'], atMs: random.pick([0, 0, 500]), forMs: random.pick([1000, 8000]) })
  return { ...puts(random, random.int(1, 5), 2000), faults }
}

const putsOf = (run: Run) => run.requests.filter(({ type }) => type === 'put')

export const rules: Rules = {
  copied(run) {
    const table = run.requests.find(({ type }) => type === 'read')?.result
    if (!table) return
    const latest = new Map(putsOf(run).map(({ body }) => [body.key, body]))
    for (const [key, { label, bytes }] of latest) {
      const value = table[key]
      if (value === documentOf(label, bytes)) continue
      const older = putsOf(run).find(({ body }) => value === documentOf(body.label, body.bytes))?.body.label
      const found = value === undefined ? 'nothing' : (older ?? 'a value that she never put')
      return { text: `Alice last put ${key} = ${label}, but Bob finds ${found}` }
    }
    const extra = Object.keys(table).find(key => !latest.has(key))
    if (extra !== undefined) return { text: `Bob finds the key ${extra}, which Alice never put` }
  },

  cheap(run) {
    const written = putsOf(run)
    let spent = 0
    for (const { from, to, bytes, atMs } of run.messages) {
      if (from === to || !between.includes(from) || !between.includes(to)) continue
      if (run.faults.some(fault => fault.atMs <= atMs && atMs <= fault.endMs + 5000)) continue
      spent += bytes
      let budget = 1000 + Math.floor(atMs)
      for (const put of written) if (put.atMs <= atMs) budget += 500 + 3 * put.body.bytes
      if (spent > budget)
        return {
          atMs,
          text: `A message of ${bytes} bytes brings the total to ${spent}; the budget so far is ${budget}`,
        }
    }
  },

  answered(run) {
    const call = run.calls.find(({ from, outcome }) => !between.includes(from) && outcome !== 'ok')
    return (
      call && {
        atMs: call.endMs,
        text: `The ${call.type} is ${call.outcome === 'refused' ? 'refused' : 'not answered in time'}`,
      }
    )
  },
}

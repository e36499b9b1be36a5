import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

const QUIET_MS = 10_000

export function day(random: Random): Day {
  const spreadMs = random.pick([0, 60, 1500])
  const requests = Array.from({ length: random.pick([1, 1, 2, 4]) }, (_, index) => ({
    by: 'alice',
    type: 'order',
    body: { id: `order-${17 + index}` },
    atMs: index === 0 ? 0 : random.int(0, spreadMs),
  }))
  const crash = { kind: 'crash', machine: 'shop', forMs: random.int(40, 600) } as const
  // A late restart shows whether the shop knows what it has finished.
  if (random.chance(0.08)) return { requests, faults: [{ ...crash, atMs: 12_000 }] }
  const faults: Fault[] = []
  if (random.chance(0.7)) {
    const aim = random.pick([
      { after: 'send', type: 'commit' },
      { after: 'send', type: 'commit' },
      { after: 'send', type: 'publish' },
      { after: 'answer' },
      { after: 'receive' },
    ] as const)
    faults.push({ ...crash, ...aim, chance: 0.6, times: 2, untilMs: 6000 })
  }
  if (random.chance(0.35)) faults.push({ kind: 'lose', between: ['shop', 'db'], chance: 0.35 })
  if (random.chance(0.35)) faults.push({ kind: 'lose', between: ['shop', 'broker'], chance: 0.5, untilMs: 6000 })
  if (random.chance(0.2)) faults.push({ kind: 'cut', machines: ['broker'], forMs: random.pick([2000, 8000]) })
  return { requests, faults }
}

const notesOf = (run: Run, kind: string) => run.notes.filter(({ type }) => type === kind)
const firstMs = (run: Run, kind: string, id: string) =>
  notesOf(run, kind).find(({ data }) => data.id === id)?.atMs ?? Infinity

/** The end of the first 10 s without a fault after an order was saved. */
function dueMs(run: Run, id: string) {
  let ms = firstMs(run, 'saved', id) + QUIET_MS
  for (const { atMs, endMs } of run.faults) if (atMs <= ms) ms = Math.max(ms, endMs + QUIET_MS)
  return ms
}

export const rules: Rules = {
  saved(run) {
    for (const {
      type,
      data: { id },
      atMs,
    } of run.notes) {
      if (type !== 'confirmed' && type !== 'published') continue
      if (!run.requests.some(({ body }) => body.id === id)) return { atMs, text: `Alice never placed ${id}` }
      if (firstMs(run, 'saved', id) > atMs) return { atMs, text: `${id} is ${type}, but it is not saved` }
      const removedMs = firstMs(run, 'removed', id)
      if (removedMs < Infinity)
        return { atMs: Math.max(atMs, removedMs), text: `${id} is ${type}, but no longer saved` }
    }
  },

  published(run) {
    for (const {
      data: { id },
    } of notesOf(run, 'saved')) {
      const atMs = dueMs(run, id)
      if (atMs <= run.endMs + 1 && Math.min(firstMs(run, 'published', id), firstMs(run, 'removed', id)) > atMs)
        return { atMs, text: `${id} is saved, but the broker has not heard of it` }
    }
  },

  answered(run) {
    const excuses = run.faults.filter(
      fault => fault.kind === 'crash' || (fault.kind === 'lose' && [fault.from, fault.to].flat().includes('db')),
    )
    for (const { data, atMs } of notesOf(run, 'gave up'))
      if (!excuses.some(fault => fault.atMs <= atMs && atMs <= fault.endMs + QUIET_MS))
        return { atMs, text: `${data.id} is not confirmed, although shop and db are fine` }
  },

  finished(run) {
    const late = notesOf(run, 'published').find(
      ({ data, atMs }) => atMs > Math.max(dueMs(run, data.id), firstMs(run, 'published', data.id)),
    )
    return late && { atMs: late.atMs, text: `${late.data.id} was dealt with long ago, but is published again` }
  },
}

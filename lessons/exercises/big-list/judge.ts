import type { Day, Fault, Random, Rules, Run } from './netsplit-judge'

function album(random: Random, length: number): Day {
  const gap = random.pick([1, 3, 40])
  const ids = Array.from({ length }, (_, index) => 10 + index * gap + random.int(0, gap - 1))
  const requests = Array.from({ length: random.pick([1, 1, 2]) }, () => ({ by: 'alice', type: 'export' }))
  return { setup: { ids }, requests }
}

export const goodDay = (random: Random): Day => album(random, random.int(2, 8))

/** With a deletion behind the cursor and an insertion ahead of it, an export sees more photos than the list ever holds. */
function turnover(random: Random): Day {
  const event = { kind: 'event' as const, machines: ['db'] }
  const atMs = random.int(100, 400)
  const full = album(random, 50)
  const ids = full.setup.ids.map((id: number) => 2 * id)
  const faults = [
    { ...event, atMs, type: 'delete', body: { index: 0 } },
    { ...event, atMs: atMs + 50, type: 'add', body: { near: ids[45] } },
  ]
  return { ...full, setup: { ids }, faults }
}

export function day(random: Random): Day {
  if (random.chance(0.07)) return turnover(random)
  const length = random.pick([0, 1, 10, 12, 20, 25, random.int(11, 50)])
  // A burst of deletions at the front defeats offsets with overlapping pages.
  const burstMs = random.chance(0.3) ? random.int(50, 1500) : 0
  const faults = Array.from({ length: burstMs ? 11 : random.int(0, 4) }, (_, index): Fault => {
    const event = { kind: 'event' as const, machines: ['db'], atMs: burstMs || random.int(30, 100 + 50 * length) }
    if (burstMs) return { ...event, type: 'delete', body: { index: 0 } }
    if (length + index < 50 && random.chance(0.5))
      return { ...event, type: 'add', body: { near: random.pick([1, 20, 3000]) } }
    return { ...event, type: 'delete', body: { index: random.pick([0, 9, random.int(0, length)]) } }
  })
  return { ...album(random, length), faults }
}

/** The photos that were added by one time and not deleted by another. */
function photos(run: Run, addedMs: number, deletedMs: number) {
  const ids = new Set<number>(run.setup.ids)
  for (const { type, data, atMs } of run.notes) {
    if (type === 'added' && atMs <= addedMs) ids.add(data.id)
    if (type === 'deleted' && atMs <= deletedMs) ids.delete(data.id)
  }
  return ids
}

export const rules: Rules = {
  exact(run) {
    for (const { result, atMs: startMs, endMs: atMs } of run.requests) {
      if (!result || atMs === null) continue
      const allowed = photos(run, atMs, startMs)
      const seen = new Set()
      for (const id of result) {
        if (!allowed.has(id)) return { atMs, text: `No photo has the id ${JSON.stringify(id)}` }
        if (seen.has(id)) return { atMs, text: `Photo ${id} is exported twice` }
        seen.add(id)
      }
      for (const id of photos(run, startMs, atMs))
        if (!seen.has(id)) return { atMs, text: `Photo ${id} was there all along, but is not exported` }
    }
  },

  small(run) {
    const page = run.notes.find(({ data }) => data.count > 10)
    if (!page) return
    const { count } = page.data
    return { atMs: page.atMs + 50 * count, text: `One answer of ${count} photos blocks the link for ${50 * count} ms` }
  },

  answered(run) {
    const failed = run.requests.find(({ result }) => !result)
    return failed && { atMs: failed.endMs, text: 'Alice does not get her export' }
  },
}

import type { NodeId } from '../../kernel/ids.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { LabChart, LabRate } from '../definition/lab.ts'

/** The events of one interval, by node. Interval 0 begins with the run. */
interface Tally {
  readonly interval: number
  readonly counts: ReadonlyMap<NodeId, number>
}

/** What the rate charts of a lab have counted, oldest first. Intervals without events are left out. */
export type Tallies = ReadonlyMap<LabRate, readonly Tally[]>

/** The most intervals that a chart can show. */
export const KEPT_INTERVALS = 200

const closed =
  (...outcomes: readonly string[]) =>
  ({ effects }: TraceEvent): readonly NodeId[] =>
    effects.flatMap(one => (one.type === 'completed' && outcomes.includes(one.outcome) ? one.node : []))

/** The measures that have a rate, each with the nodes for which an event counts. */
export const COUNTED: { readonly [measure: string]: (event: TraceEvent) => readonly NodeId[] } = {
  operations: ({ cause }) => (cause.type === 'invoke' && cause.waited !== true ? [cause.node] : []),
  ok: closed('ok'),
  fail: closed('fail'),
  unserved: closed('fail', 'unknown'),
  calls: ({ cause }) => (cause.type === 'deliver' && cause.message.info.purpose === 'request' ? [cause.node] : []),
  messages: ({ effects }) => effects.flatMap(one => (one.type === 'sent' ? one.message.from : [])),
  lost: ({ effects }) => effects.flatMap(one => (one.type === 'lost' ? one.message.from : [])),
}

/** The tallies one event later; the same object if no chart counts the event. */
export const tallyEvent = (before: Tallies, charts: readonly LabChart[], event: TraceEvent): Tallies => {
  let tallies = before
  for (const { rates, intervalUs } of charts)
    for (const rate of rates) {
      const nodes = COUNTED[rate.of.name]?.(event) ?? []
      if (nodes.length === 0) continue
      const interval = Math.floor(event.atUs / intervalUs)
      const own = tallies.get(rate)?.slice(-KEPT_INTERVALS) ?? []
      const counts = new Map(own.at(-1)?.interval === interval ? own.pop()?.counts : [])
      for (const node of nodes) counts.set(node, (counts.get(node) ?? 0) + 1)
      tallies = new Map(tallies).set(rate, [...own, { interval, counts }])
    }
  return tallies
}

import { groupBy } from '#/engine/kernel/group-by.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import { offeredLoadsOf } from '../reading/offered-load.ts'
import type { Database, Machine } from '../reading/parts.ts'
import { partsOfKind } from '../reading/plan.ts'
import { spansToPart, wasOutAt } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { ratesOf } from '../running/traffic.ts'

export interface LoadSource {
  /** The part that sent the messages. */
  readonly from: string
  /** Null for what a database's machines send each other. */
  readonly request: string | null
  readonly count: number
}

/** The most messages, or with `queriesPerS` queries, that one machine of a database was sent in one clock second. */
export interface PeakLoad {
  readonly machine: NodeId
  readonly messages: number
  readonly capacity: number
  /** The queries a second that the day's requests would send the busiest machine, if no worker had to wait. */
  readonly offered: number
  /** The largest first. */
  readonly sources: readonly LoadSource[]
}

interface Arrival extends Omit<LoadSource, 'count'> {
  readonly to: Machine
  readonly atUs: number
}

/** A query that is lost as it is sent never arrives, and a machine that is out answers none. */
const arrivalsAt = (run: DesignRun, part: Database): readonly Arrival[] => {
  const queries = spansToPart(run, part)
    .filter(({ sent, loss }) => loss?.index !== sent.index)
    .filter(({ to, sent }) => part.capacity?.counts !== 'queries' || !wasOutAt(run, to, sent.atUs))
    .map(({ from, to, sent, trace }) => ({ from: from.part.name, request: trace.request.name, to, atUs: sent.atUs }))
  const replication = run.peerMessages
    .filter(({ to }) => to.part === part)
    .map(({ to, atUs }) => ({ from: part.name, request: null, to, atUs }))
  return [...queries, ...replication]
}

/** One for each database that has a capacity. */
export const peakLoadsOf = (run: DesignRun): readonly PeakLoad[] =>
  partsOfKind(run.plan, 'database').flatMap(part => {
    const { capacity } = part
    if (capacity === null) return []
    const seconds = groupBy(arrivalsAt(run, part), ({ to, atUs }) => `${to.id} ${Math.floor(atUs / 1_000_000)}`)
    const [peak] = [...seconds.values()].sort((a, b) => b.length - a.length)
    if (peak === undefined) return []
    const sources = [...groupBy(peak, ({ from, request }) => `${from} ${request}`).values()]
      .map(group => ({ from: group[0].from, request: group[0].request, count: group.length }))
      .sort((a, b) => b.count - a.count)
    const busy = offeredLoadsOf(run.plan, ratesOf(run.plan, run.scenario.day)).get(part)?.busy ?? 0
    const offered = Math.round(busy * capacity.perS)
    return { machine: peak[0].to.id, messages: peak.length, capacity: capacity.perS, offered, sources }
  })

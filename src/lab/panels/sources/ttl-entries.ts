import type { ExpiringEntry } from '../../../kernel/details.ts'
import type { NodeId } from '../../../kernel/ids.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import type { RunView } from '../../run/run-view.ts'

/** An entry in a node's cache or name registry. The panel remembers former entries to show what became of them. */
export interface TrackedTtlEntry extends ExpiringEntry {
  /** `removed` means that the running node dropped the entry, and `lost` that the entry did not survive a crash. */
  readonly status: 'present' | 'removed' | 'lost'
  /** The sender and arrival time of the message that last refreshed the TTL, if any message has. */
  readonly refresh: { readonly from: NodeId; readonly atUs: number } | undefined
}

/** The current and former entries of each node's cache or name registry, sorted by name. */
export type TtlEntriesByNode = ReadonlyMap<NodeId, readonly TrackedTtlEntry[]>

/** How many `removed` or `lost` entries the panel remembers for each node. */
const MAX_FORMER_ENTRIES = 20

/** Updates a node's tracked entries after one of its events. */
export const trackTtlEntries = (
  before: readonly TrackedTtlEntry[],
  node: NodeId,
  { cause, atUs }: TraceEvent,
  run: RunView,
): readonly TrackedTtlEntry[] => {
  const present = (run.details(node).ttlEntries ?? []).map((entry): TrackedTtlEntry => {
    const last = before.find(({ name }) => name === entry.name)
    const isRefreshed = cause.type === 'deliver' && last?.untilUs !== entry.untilUs
    return { ...entry, status: 'present', refresh: isRefreshed ? { from: cause.message.from, atUs } : last?.refresh }
  })
  const status = cause.type === 'start' ? 'lost' : 'removed'
  const former = before
    .filter(({ name }) => !present.some(entry => entry.name === name))
    // After a restart, the only former entries to show are those lost in a crash.
    .filter(entry => cause.type !== 'start' || entry.status !== 'removed')
    .map((entry): TrackedTtlEntry => (entry.status === 'present' ? { ...entry, status } : entry))
  return [...present, ...former.slice(-MAX_FORMER_ENTRIES)].sort((a, b) => (a.name < b.name ? -1 : 1))
}

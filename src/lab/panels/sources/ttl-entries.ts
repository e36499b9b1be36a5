import type { ExpiringEntry } from '../../../kernel/details.ts'
import type { NodeId } from '../../../kernel/ids.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import type { RunView } from '../../run/run-view.ts'

/**
 * An entry in a node's cache or name registry, which expires after a TTL. The panel tracks it even after it is gone.
 */
export interface TrackedTtlEntry extends ExpiringEntry {
  /** `removed` means that the running node dropped the entry, and `lost` that the entry did not survive a crash. */
  readonly status: 'present' | 'removed' | 'lost'
  /** The sender and arrival time of the message that last renewed the TTL. */
  readonly refresh: { readonly from: NodeId; readonly atUs: number } | undefined
}

/** The current and former entries of each node's cache or name registry, sorted by name. */
export type TtlEntriesByNode = ReadonlyMap<NodeId, readonly TrackedTtlEntry[]>

/** How many entries the panel remembers for each node after the node has dropped them or lost them in a crash. */
const MAX_FORMER_ENTRIES = 20

/**
 * Updates a node's tracked entries after one of its events. Entries that have gone are kept too, so that the panel can
 * show what became of them.
 */
export const trackTtlEntries = (
  before: readonly TrackedTtlEntry[],
  node: NodeId,
  { cause, atUs }: TraceEvent,
  run: RunView,
): readonly TrackedTtlEntry[] => {
  const present = (run.details(node).expiring ?? []).map((entry): TrackedTtlEntry => {
    const last = before.find(({ name }) => name === entry.name)
    const isRefreshed = cause.type === 'deliver' && last?.untilUs !== entry.untilUs
    return { ...entry, status: 'present', refresh: isRefreshed ? { from: cause.message.from, atUs } : last?.refresh }
  })
  const status = cause.type === 'start' ? 'lost' : 'removed'
  const gone = before
    .filter(({ name }) => !present.some(entry => entry.name === name))
    // On a restart, stop showing the entries that the node had already removed before it crashed.
    .filter(entry => cause.type !== 'start' || entry.status !== 'removed')
    .map((entry): TrackedTtlEntry => (entry.status === 'present' ? { ...entry, status } : entry))
  return [...present, ...gone.slice(-MAX_FORMER_ENTRIES)].sort((a, b) => (a.name < b.name ? -1 : 1))
}

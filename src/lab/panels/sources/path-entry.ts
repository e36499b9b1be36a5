import type { NodeId } from '../../../kernel/ids.ts'
import { lookup } from '../../../kernel/lookup.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelPageContext } from '../data-source.ts'
import { struckLabel } from '../label.ts'
import type { PathLine } from '../shapes/path.ts'
import { type RememberedTtlEntry, timeLeftUs, ttlEntriesAfterEvent } from './ttl-entries.ts'

export const entryAfterEvent = (
  before: RememberedTtlEntry | undefined,
  node: NodeId,
  key: string,
  event: TraceEvent,
  run: RunView,
): RememberedTtlEntry | undefined => {
  if (!('node' in event.cause) || event.cause.node !== node || run.status(node) === 'down') return before
  return ttlEntriesAfterEvent(before ? [before] : [], node, event, run).find(({ name }) => name === key)
}

const leaseLines = (
  node: NodeId,
  key: string,
  run: RunView,
  nameOf: (node: NodeId) => string,
): readonly PathLine[] | undefined => {
  const leases = (run.details(node).fillLeases ?? []).filter(lease => lease.key === key)
  const [first, ...others] = leases.filter(({ isRevoked }) => !isRevoked)
  if (first === undefined) return leases.length > 0 ? [struckLabel('lease'), { text: 'revoked' }] : undefined
  return others.length > 0
    ? [{ text: `${others.length + 1}`, tint: 'highlight' }, { text: 'leases' }]
    : [{ text: 'lease', tint: 'highlight' }, { text: `for ${nameOf(first.holder)}` }]
}

/** Two lines for a cache's box: the entry's value, and the rest of its TTL or what became of it; or else its lease. */
export const entryLines = (
  entry: RememberedTtlEntry | undefined,
  node: NodeId,
  key: string,
  run: RunView,
  { colourOf }: PanelPageContext,
  nameOf: (node: NodeId) => string,
): readonly PathLine[] => {
  if (run.world.nodes[node] !== undefined && run.status(node) === 'down')
    return [{ text: 'down', tint: 'bad' }, { text: '' }]
  const lease = entry?.status === 'present' ? undefined : leaseLines(node, key, run, nameOf)
  if (lease !== undefined) return lease
  if (entry?.value === undefined) return [{ text: 'empty', tint: 'dim' }, { text: '' }]
  const text = lookup(run.lab.valueLabels, entry.value) ?? entry.value
  if (entry.status === 'lost') return [struckLabel(text), { text: 'lost' }]
  if (entry.status === 'removed') return [struckLabel(text), { text: entry.untilUs === null ? 'deleted' : 'expired' }]
  const value: PathLine = { text, tint: colourOf(text) }
  if (entry.untilUs === null) return [value, { text: 'no TTL' }]
  const leftUs = Math.max(0, timeLeftUs(entry, node, run))
  return [value, { text: `${Math.ceil(leftUs / 1e6)} s left`, share: Math.min(1, leftUs / entry.ttlUs) }]
}

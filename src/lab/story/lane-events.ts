import type { NodeId } from '../../kernel/ids.ts'
import type { MessageRecord, Trace, TraceEffect, TraceEvent } from '../../kernel/trace.ts'
import { isBackgroundTraffic } from './background-traffic.ts'

/**
 * What a protocol writes next to an event in the space-time diagram: a `name`, and a timestamp as text (`stamp`), such
 * as a vector clock. Either may be empty.
 */
interface EventLabel {
  readonly name: string
  readonly stamp: string
}

/** An event in a space-time diagram. It takes up one row, and is drawn in the lane of `node`. */
export type LaneEvent = EventLabel & { readonly node: NodeId } & (
    | { readonly kind: 'local'; readonly message?: undefined }
    | { readonly kind: 'sent' | 'received' | 'lost'; readonly message: MessageRecord }
  )

const NO_LABEL: EventLabel = { name: '', stamp: '' }

const labelOf = (effect: TraceEffect): readonly EventLabel[] => {
  if (effect.type !== 'note') return []
  const { mark, stamp = '' } = Object.fromEntries(Object.entries(effect.data ?? {}))
  return typeof mark === 'string' ? [{ name: mark, stamp: String(stamp) }] : []
}

const laneEventsOf = ({ index, cause, effects }: TraceEvent, showBackgroundTraffic: boolean): readonly LaneEvent[] => {
  const all: LaneEvent[] = []
  if (cause.type === 'deliver') all.push({ ...NO_LABEL, kind: 'received', node: cause.node, message: cause.message })
  for (const effect of effects) {
    // A message that is lost in the very event that sends it (whose index is `sentAt`) has no `sent` effect in the
    // trace, so one is added.
    if (effect.type === 'lost' && effect.message.sentAt === index)
      all.push({ ...NO_LABEL, kind: 'sent', node: effect.message.from, message: effect.message })
    if (effect.type === 'sent' || effect.type === 'lost')
      all.push({ ...NO_LABEL, kind: effect.type, node: effect.message.from, message: effect.message })
    if (effect.type === 'status' && (cause.type !== 'start' || cause.restarted))
      all.push({ ...NO_LABEL, kind: 'local', node: effect.node, name: effect.status })
  }
  const shown = all.filter(
    ({ message }) => showBackgroundTraffic || message === undefined || !isBackgroundTraffic(message.info),
  )
  if (cause.type === 'act') return shown
  // A protocol labels what it has just done with notes in the trace, which do not say what they refer to. So they are
  // matched in order: the first label goes to the first receipt or send, and so on. A label that is left over becomes a
  // local event.
  const labelled = effects
    .flatMap(labelOf)
    .map((label, i): LaneEvent => ({ ...(shown[i] ?? { kind: 'local', node: cause.node }), ...label }))
  return [...labelled, ...shown.slice(labelled.length)]
}

/**
 * The events of a run's space-time diagram, in order: messages sent, received or lost, changes of status such as
 * crashes, and local events that a protocol labels (`out.note` with a `mark`). Heartbeats and other background traffic
 * are left out unless `showBackgroundTraffic` is set.
 */
export const laneEvents = (trace: Trace, showBackgroundTraffic = false): readonly LaneEvent[] =>
  trace.flatMap(event => laneEventsOf(event, showBackgroundTraffic))

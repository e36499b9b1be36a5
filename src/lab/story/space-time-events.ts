import type { NodeId } from '../../kernel/ids.ts'
import type { MessageRecord, Trace, TraceEffect, TraceEvent } from '../../kernel/trace.ts'
import { isBackgroundTraffic } from './background-traffic.ts'

/**
 * The text beside an event in the space-time diagram. `stamp` is a timestamp, such as a vector clock. Either field may
 * be empty.
 */
interface EventLabel {
  readonly name: string
  readonly stamp: string
}

type LabelledEvent = EventLabel & { readonly node: NodeId } & (
    | { readonly kind: 'local'; readonly message?: undefined }
    | { readonly kind: 'sent' | 'received' | 'lost'; readonly message: MessageRecord }
  )

/**
 * An event in a space-time diagram. It takes up one row, and is drawn in the lane of `node`. `index` is that of its
 * trace event.
 */
export type SpaceTimeEvent = LabelledEvent & Pick<TraceEvent, 'index'>

const NO_LABEL: EventLabel = { name: '', stamp: '' }

/**
 * Extracts the event label from a protocol's note, or returns an empty list if the effect has no label. For example, a
 * note with the data `{ mark: 'a', stamp: '[1,0]' }` labels an event with the name `a` and the vector timestamp
 * `[1,0]`.
 */
const eventLabelsOf = (effect: TraceEffect): readonly EventLabel[] => {
  if (effect.type !== 'note') return []
  const { mark, stamp = '' } = Object.fromEntries(Object.entries(effect.data ?? {}))
  return typeof mark === 'string' ? [{ name: mark, stamp: String(stamp) }] : []
}

const spaceTimeEventsOfTraceEvent = (
  { index, cause, effects }: TraceEvent,
  showBackgroundTraffic: boolean,
): readonly LabelledEvent[] => {
  const all: LabelledEvent[] = []
  if (cause.type === 'deliver') all.push({ ...NO_LABEL, kind: 'received', node: cause.node, message: cause.message })
  for (const effect of effects) {
    // A message that is lost at the moment of sending has no `sent` effect, so its `sent` event is added here.
    // (`sentAt` is the index of the trace event that sent the message.)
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
  // Attach the text that the protocol gave each event, such as a vector timestamp. Labels and events are paired by
  // position, so hiding background traffic would misalign them. Extra labels become `local` events.
  const labelled = effects
    .flatMap(eventLabelsOf)
    .map((label, i): LabelledEvent => ({ ...(shown[i] ?? { kind: 'local', node: cause.node }), ...label }))
  return [...labelled, ...shown.slice(labelled.length)]
}

/**
 * The events of a run's space-time diagram, oldest first. The diagram has a lane for each node. It shows the messages
 * sent, received or lost, changes of status such as crashes, and local events that a protocol labels.
 */
export const spaceTimeEventsOf = (trace: Trace, showBackgroundTraffic = false): readonly SpaceTimeEvent[] =>
  trace.flatMap(event =>
    spaceTimeEventsOfTraceEvent(event, showBackgroundTraffic).map(labelled => ({ ...labelled, index: event.index })),
  )

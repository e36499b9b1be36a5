import type { NodeId } from '../../kernel/ids.ts'
import type { MessageRecord, TraceEvent } from '../../kernel/trace.ts'

/**
 * A message that a story line refers to. The sequence diagram beside the story (`drawSequenceDiagram`) draws it as an
 * arrow in that line's row.
 */
export interface StoryArrow {
  readonly from: NodeId
  readonly to: NodeId
  readonly message: MessageRecord
  readonly lost: boolean
}

export const createStoryArrow = (message: MessageRecord, lost = false): StoryArrow => ({
  from: message.from,
  to: message.to,
  message,
  lost,
})

/** Whether one of `arrows` stands for the same message as `candidate`. */
export const isAmongArrows = (candidate: StoryArrow, arrows: readonly StoryArrow[]): boolean =>
  arrows.some(({ message }) => message.id === candidate.message.id)

/**
 * The arrows beside an event's story line. If the event delivered a message, the arrow shows that message. Otherwise
 * the arrows show the first message that the event sent and all others with the same label, so that a broadcast is
 * drawn whole.
 */
export const arrowsOfEvent = ({ cause, effects }: TraceEvent): readonly StoryArrow[] => {
  if (cause.type === 'deliver') return [createStoryArrow(cause.message)]
  const sent = effects.flatMap(effect => (effect.type === 'sent' ? [effect.message] : []))
  return sent.filter(({ info }) => info.label === sent[0]?.info.label).map(message => createStoryArrow(message))
}

/**
 * A reply that a server passes on, as when a shop tells Alice what the bank has answered. `incoming` is the arrow from
 * the bank to the shop, ready to be drawn. `outgoing` is the shop's message to Alice, and serves only to find the story
 * line that gets the arrow.
 */
export interface RelayedReply {
  readonly incoming: StoryArrow
  readonly outgoing: MessageRecord
}

/**
 * How many replies that servers have passed on a story remembers. The number is a rough choice that bounds the story's
 * size. An entry is needed only until its reply reaches the client and gets a story line. If it is forgotten earlier,
 * that line lacks the arrow of the previous hop.
 */
const MAX_RELAYED_REPLIES = 24

/**
 * The replies that servers have passed on, including those of this event. A reply's story line uses them to show its
 * previous hop too, such as from the bank to the shop that answers Alice. Only the latest `MAX_RELAYED_REPLIES` are
 * kept. Returns `relayed` itself if the event passes on no reply.
 */
export const relayedRepliesAfterEvent = (
  relayed: readonly RelayedReply[],
  { cause, effects }: TraceEvent,
): readonly RelayedReply[] => {
  if (cause.type !== 'deliver' || cause.message.info.purpose !== 'reply') return relayed
  const { op } = cause.message.info
  const added = effects.flatMap(effect =>
    effect.type === 'sent' && effect.message.info.purpose === 'reply' && effect.message.info.op === op
      ? [{ incoming: createStoryArrow(cause.message), outgoing: effect.message }]
      : [],
  )
  return added.length === 0 ? relayed : [...relayed, ...added].slice(-MAX_RELAYED_REPLIES)
}

/**
 * Adds the previous hop of each relayed reply to a story line's arrows. For example, if Alice calls a shop that calls a
 * bank, the arrow from the bank to the shop goes before the arrow from the shop to Alice.
 */
export const withPreviousHops = (
  arrows: readonly StoryArrow[],
  relayed: readonly RelayedReply[],
): readonly StoryArrow[] => [
  ...relayed
    .filter(({ outgoing }) => arrows.some(({ message }) => message.id === outgoing.id))
    .map(({ incoming }) => incoming),
  ...arrows,
]

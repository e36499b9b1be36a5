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
 * A reply that a server received and then forwarded. For example, a client calls server A, A calls server B, and A
 * forwards B's reply to the client.
 *
 * The story has only one sentence for the whole reply, when the client receives it. This record links the two hops, so
 * that the sequence diagram can draw both beside that sentence.
 */
export interface RelayedReply {
  /** The first hop: the reply as it arrives at the forwarding server. */
  readonly incoming: StoryArrow
  /** The second hop: the message in which the forwarding server passes the reply on. */
  readonly outgoing: MessageRecord
}

/**
 * The maximum length of `Story.relayedReplies`, a rough choice that bounds memory use. If a reply is evicted before it
 * reaches the client, the sequence diagram shows only the reply's last hop.
 */
const MAX_RELAYED_REPLIES = 24

/**
 * Returns `relayed` plus any reply that a server forwards in this event, keeping only the latest `MAX_RELAYED_REPLIES`.
 * A server forwards a reply if it receives one and at once sends a reply for the same operation. Returns the same array
 * if there is nothing to add.
 */
export const withNewRelayedReplies = (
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

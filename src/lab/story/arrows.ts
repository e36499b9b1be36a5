import type { NodeId } from '../../kernel/ids.ts'
import type { MessageRecord, TraceEvent } from '../../kernel/trace.ts'

/** A message that a story line refers to. The timeline draws it as an arrow in that line's row. */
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
 * The arrows for an event: the message that it delivered, or else the first message that it sent and all others with
 * the same label.
 */
export const arrowsOfEvent = ({ cause, effects }: TraceEvent): readonly StoryArrow[] => {
  if (cause.type === 'deliver') return [createStoryArrow(cause.message)]
  const sent = effects.flatMap(effect => (effect.type === 'sent' ? [effect.message] : []))
  return sent.filter(({ info }) => info.label === sent[0]?.info.label).map(message => createStoryArrow(message))
}

/** A reply that reached a server, and the reply that the server sent as a result. */
export interface RelayedReply {
  readonly incoming: StoryArrow
  readonly outgoing: MessageRecord
}

/**
 * How many replies that servers passed on are remembered. The limit bounds the story's size. If more are in flight at
 * once, the story draws only the last hop of the oldest ones.
 */
const MAX_RELAYED_REPLIES = 24

/**
 * Appends to `relayed` the replies that this event relays: a node receives a reply, and sends one for the same
 * operation. Returns the same array if there are none.
 */
export const trackRelayedReplies = (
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
 * Adds the previous hop of each reply in `arrows` that a server passed on. For the shop's reply to Alice, it prepends
 * the bank's reply to the shop.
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

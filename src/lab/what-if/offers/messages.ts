import type { MessagePurpose } from '../../../kernel/protocol.ts'
import { msToUs } from '../../../kernel/time.ts'
import type { MessageRecord } from '../../../kernel/trace.ts'
import { hasWorkload } from '../../definition/has-workload.ts'
import { timeUnitOf } from '../../definition/time-unit.ts'
import { added, type Edit } from '../../language/change.ts'
import { type Command, RUN_START } from '../../language/command.ts'
import { textOf } from '../../panels/sources/path-messages.ts'
import { type Replay, storyOf } from '../replay.ts'
import { requestsAfterSetup } from '../requests.ts'
import { nameOfEnd, possessiveOf } from '../tell-command.ts'
import { castOf } from './cast.ts'
import type { Subject } from './offer.ts'
import { amountParameter, typicalMsOf } from './parameters.ts'

const MAX_CANDIDATES = 200
const MAX_MESSAGES = 40
/** Of a long series of like messages, only the first few are offered. */
const ORDINALS = ['1st', '2nd', '3rd', '4th', '5th']

const NOUNS: { readonly [Purpose in MessagePurpose]?: string } = {
  request: 'request',
  reply: 'answer',
  acknowledge: 'ack',
  heartbeat: 'heartbeat',
}

const whenSent = ({ id }: MessageRecord, act: Extract<Command, { verb: 'message' }>['do'], delayMs = 0): Edit =>
  added({
    do: { verb: 'message', do: act, selector: { id } },
    when: {
      type: 'when',
      condition: { type: 'message', happened: 'sent', selector: { id } },
      from: RUN_START,
      delayUs: msToUs(delayMs),
    },
  })

/** Those that serve a person's request, or that the story or a picture shows. Some stories have only heartbeats. */
const messagesOfStory = (before: Replay): readonly MessageRecord[] => {
  const requests = new Set(
    requestsAfterSetup(before).flatMap(({ id, client }) => (hasWorkload(before.lab, client) ? [] : id)),
  )
  const told = new Set(storyOf(before).flatMap(({ arrows }) => arrows.map(({ message }) => message.id)))
  const sent = castOf(before).messages.filter(({ from, to }) => from !== to)
  const shown = sent.filter(({ id, info: { op, purpose, word } }) => {
    const isBackground = purpose === 'heartbeat' || purpose === 'acknowledge' || (purpose === 'repair' && !word)
    return !isBackground || told.has(id) || (op !== undefined && requests.has(op))
  })
  return (shown.length > 0 ? shown : sent).filter(
    ({ info: { op } }, index) => index < MAX_CANDIDATES || (op !== undefined && requests.has(op)),
  )
}

/** The word on its arrow, unless that is a bare number. */
const nounOf = (before: Replay, message: MessageRecord): string => {
  const { view } = before
  const { from, to, info, sentUs } = message
  const event =
    info.word &&
    view.trace.find(
      ({ atUs, effects }) => atUs >= sentUs && effects.some(one => 'message' in one && one.message.id === message.id),
    )
  const word = event ? textOf(message, event, view) : ''
  if (/[\p{L}\p{Sc}]/u.test(word) && word !== nameOfEnd(view.lab, [from])) return `"${word}"`
  const isCopy =
    info.purpose === 'replicate' && view.spec.nodes.some(({ id, peers }) => id === from && peers.includes(to))
  return isCopy ? 'copy' : (NOUNS[info.purpose] ?? 'message')
}

/** A message that is lost anyway is not offered, but it counts, so that the next one is "the 2nd". */
const namedMessagesOf = (before: Replay): readonly { readonly message: MessageRecord; readonly name: string }[] => {
  const { lab, trace } = before.view
  const lost = new Set(
    trace.flatMap(({ effects }) => effects.flatMap(one => (one.type === 'lost' ? one.message.id : []))),
  )
  const all = messagesOfStory(before).map(message => ({
    message,
    sender: nameOfEnd(lab, [message.from]),
    receiver: nameOfEnd(lab, [message.to]),
    noun: nounOf(before, message),
  }))
  return all.flatMap(one => {
    const { message, sender, receiver, noun } = one
    const alike = all.filter(other => other.sender === sender && other.noun === noun)
    const series = alike.filter(other => other.receiver === receiver)
    const ordinal = ORDINALS[series.indexOf(one)]
    if (ordinal === undefined || lost.has(message.id)) return []
    const owner = lab.crowds.has(message.from) ? `the ${lab.crowds.get(message.from)!.many}` : sender
    const parts = [
      possessiveOf(owner),
      series.length > 1 && ordinal,
      noun,
      alike.length > series.length && `to ${receiver}`,
    ]
    return { message, name: parts.filter(Boolean).join(' ') }
  })
}

export const messageSubjects = (before: Replay): readonly Subject[] => {
  const delay = amountParameter('by', timeUnitOf(before.lab), typicalMsOf(before))
  const messages = namedMessagesOf(before).slice(0, MAX_MESSAGES)
  return messages.map(({ message, name }) => {
    return {
      label: name.replace(/^the |(?<= to )the /g, ''),
      actions: [
        {
          label: 'is lost',
          parameters: [],
          clause: () => `${name} is lost`,
          change: () => [whenSent(message, 'drop')],
        },
        {
          label: 'is late',
          parameters: [delay],
          clause: ([time]) => `${name} is ${time} late`,
          change: ([ms]) => [whenSent(message, 'hold'), whenSent(message, 'release', ms)],
        },
        {
          label: 'arrives twice',
          parameters: [],
          clause: () => `${name} arrives twice`,
          change: () => [whenSent(message, 'duplicate')],
        },
      ],
    }
  })
}

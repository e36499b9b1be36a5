import { messageId, type NodeId } from '../../kernel/ids.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { appendToStoryList, type Story } from './story.ts'

/** `isCut` gives a link's state after the event. Returns the same story if no link or node is affected. */
export const withNetworkChange = (
  story: Story,
  { atUs, cause, effects }: TraceEvent,
  isCut: (from: NodeId, to: NodeId) => boolean,
): Story => {
  const links = cause.type === 'act' ? cause.links : []
  const before = story.network.at(-1)
  let statuses = before?.statuses
  for (const effect of effects) if (effect.type === 'status') statuses = { ...statuses, [effect.node]: effect.status }
  if (links.length === 0 && statuses === before?.statuses) return story
  const cuts = new Set(before?.cuts)
  for (const [from, to] of links) {
    if (isCut(from, to)) cuts.add(`${from}>${to}`)
    else cuts.delete(`${from}>${to}`)
  }
  return { ...story, network: appendToStoryList(story.network, { atUs, cuts, statuses }) }
}

export const withNewContacts = (story: Story, { effects }: TraceEvent): Story => {
  let { contacts } = story
  for (const effect of effects) {
    if (effect.type !== 'sent' && effect.type !== 'lost') continue
    const { id, from, to } = effect.message
    if (id === messageId(from, to, 1)) contacts = [...contacts, { from, to }]
  }
  return contacts === story.contacts ? story : { ...story, contacts }
}

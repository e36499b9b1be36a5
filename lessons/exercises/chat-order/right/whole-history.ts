// Sends every post with its causal history, and sorts by the size of that history.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function chat(machine: Machine<Messages>) {
  const ranks: Record<string, number> = {}
  machine.on('post', ({ text }) => {
    ranks[text] = Object.keys(ranks).length
    for (const peer of machine.peers) machine.send(peer, 'history', ranks)
    return {}
  })
  machine.on('history', theirs => {
    Object.assign(ranks, theirs)
  })
  machine.on('read', () => ({
    texts: Object.keys(ranks)
      .sort()
      .sort((a, b) => ranks[a] - ranks[b]),
  }))
}

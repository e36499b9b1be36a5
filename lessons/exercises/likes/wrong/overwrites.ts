// breaks: grows
// Lets late gossip replace a newer count.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function counter(machine: Machine<Messages>) {
  const counts = { [machine.id]: 0 }
  const total = () => Object.values(counts).reduce((a, b) => a + b)

  machine.on('like', () => {
    counts[machine.id]++
    machine.show(total())
    return {}
  })

  machine.on('count', () => ({ likes: total() }))

  machine.every(1000, () => {
    for (const peer of machine.peers) {
      machine.send(peer, 'gossip', { counts })
    }
  })

  machine.on('gossip', (theirs, from) => {
    counts[from] = theirs.counts[from]
    machine.show(total())
  })
}

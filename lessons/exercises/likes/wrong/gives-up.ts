// breaks: all
// Stops retrying before a long partition heals.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function counter(machine: Machine<Messages>) {
  const ids = new Set<string>()

  async function deliver(peer: string, change: object) {
    for (let attempt = 0; attempt < 5; attempt++) {
      try {
        return await machine.call(peer, 'change', change)
      } catch {}
    }
  }

  machine.on('like', async () => {
    const id = crypto.randomUUID()
    ids.add(id)
    for (const peer of machine.peers) deliver(peer, { id })
    return {}
  })
  machine.on('change', ({ id }) => {
    ids.add(id)
  })
  machine.on('count', () => ({ likes: ids.size }))
}

// breaks: once
// Takes every copy of a message for a new like.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function counter(machine: Machine<Messages>) {
  const ids = new Set<string>()

  async function deliver(peer: string, change: object) {
    while (true) {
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
  machine.on('change', () => {
    ids.add(crypto.randomUUID())
  })
  machine.on('count', () => ({ likes: ids.size }))
}

// breaks: fast
// Cannot answer during a partition.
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
    await Promise.all(machine.peers.map(peer => deliver(peer, { id })))
    return {}
  })
  machine.on('change', ({ id }) => {
    ids.add(id)
  })
  machine.on('count', () => ({ likes: ids.size }))
}

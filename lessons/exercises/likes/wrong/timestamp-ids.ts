// breaks: all
// Two likes that reach a server in the same millisecond get the same id.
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
    const id = `${machine.id} ${Date.now()}`
    ids.add(id)
    for (const peer of machine.peers) deliver(peer, { id })
    return {}
  })
  machine.on('change', ({ id }) => {
    ids.add(id)
  })
  machine.on('count', () => ({ likes: ids.size }))
}

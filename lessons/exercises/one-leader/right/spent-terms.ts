// Stores only which terms it has voted in, and uses one-way messages.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function server(machine: Machine<Messages>) {
  const waiting = new Map<number, () => void>()

  async function spend(term: number) {
    if (machine.disk.get(`term ${term}`)) return false
    machine.disk.set(`term ${term}`, true)
    await machine.disk.sync()
    return true
  }

  machine.on('ask', async ({ term }, from) => {
    if (await spend(term)) machine.send(from, 'yes', { term })
  })
  machine.on('yes', ({ term }) => waiting.get(term)?.())
  machine.on('campaign', async ({ term }) => {
    if (!(await spend(term))) return { leader: false }
    for (const peer of machine.peers) machine.send(peer, 'ask', { term })
    return new Promise(resolve => {
      waiting.set(term, () => resolve({ leader: true }))
      setTimeout(() => resolve({ leader: false }), 2000)
    })
  })
}

// Needs no chance: each client has its own offset, and waits as long as the job has already taken.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function client(machine: Machine<Messages>) {
  machine.on('job', async ({ id }) => {
    const startMs = Date.now()
    while (true) {
      try {
        return await machine.call('server', 'upload', { id })
      } catch {
        await machine.sleep(Math.min(Date.now() - startMs, 25_000) + 200 * Number(machine.id.slice(1)))
      }
    }
  })
}

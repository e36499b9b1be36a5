import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function client(machine: Machine<Messages>) {
  machine.on('job', async ({ id }) => {
    while (true) {
      try {
        return await machine.call('server', 'upload', { id })
      } catch {
        // The server is busy. Try again.
      }
    }
  })
}

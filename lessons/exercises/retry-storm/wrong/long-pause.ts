// breaks: prompt
// Treats every outage as a long one.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function client(machine: Machine<Messages>) {
  machine.on('job', async ({ id }) => {
    while (true) {
      try {
        return await machine.call('server', 'upload', { id })
      } catch {
        await machine.sleep(Math.random() * 8000)
      }
    }
  })
}

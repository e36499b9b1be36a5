import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function register(machine: Machine<Messages>) {
  machine.on('write', async ({ value }) => {
    throw machine.refuse('not-implemented')
  })

  machine.on('read', async () => {
    throw machine.refuse('not-implemented')
  })
}

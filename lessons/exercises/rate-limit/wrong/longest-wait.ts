// breaks: prompt
// Always assumes the worst.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  let queue = Promise.resolve({})

  async function deliver(guest: string) {
    while (true) {
      try {
        return await machine.call('mailer', 'email', { guest })
      } catch {
        await machine.sleep(12_000)
      }
    }
  }

  machine.on('invite', ({ guest }) => {
    queue = queue.then(() => deliver(guest))
    return queue
  })
}

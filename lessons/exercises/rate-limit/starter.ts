import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('invite', async ({ guest }) => {
    while (true) {
      try {
        return await machine.call('mailer', 'email', { guest })
      } catch (error) {
        if (error.code !== 'slow-down') throw error
        // The limit is 10 a second, so there should be room again soon.
        await machine.sleep(200)
      }
    }
  })
}

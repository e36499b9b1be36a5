// breaks: polite
// A new invitation knows nothing of the wait.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('invite', async ({ guest }) => {
    while (true) {
      try {
        return await machine.call('mailer', 'email', { guest })
      } catch (error) {
        if (error.code !== 'slow-down') throw error
        await machine.sleep(error.details.retryAfterMs)
      }
    }
  })
}

import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('buy', async ({ order, customer, amount }) => {
    while (true) {
      try {
        const charge = { customer, amount, key: order }
        await machine.call('bank', 'charge', charge, { timeoutMs: 500 })
        return { paid: true }
      } catch {
        // No answer. The key makes it safe to try again.
      }
    }
  })
}

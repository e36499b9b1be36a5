// breaks: paid
// Assumes that one of three attempts got through.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('buy', async ({ order, customer, amount }) => {
    for (let attempt = 0; attempt < 3; attempt++) {
      try {
        const charge = { customer, amount, key: order }
        await machine.call('bank', 'charge', charge, { timeoutMs: 500 })
        return { paid: true }
      } catch {
        // No answer. Try again.
      }
    }
    return { paid: true }
  })
}

// breaks: once
// A repeated order gets a new key.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('buy', async ({ order, customer, amount }) => {
    const key = crypto.randomUUID()
    while (true) {
      try {
        const charge = { customer, amount, key }
        await machine.call('bank', 'charge', charge, { timeoutMs: 500 })
        return { paid: true }
      } catch {
        // No answer. Try again.
      }
    }
  })
}

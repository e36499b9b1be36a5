// breaks: paid
// Takes an order that it has seen for one that is paid.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('buy', async ({ order, customer, amount }) => {
    if (machine.disk.get(order)) return { paid: true }
    machine.disk.set(order, true)
    await machine.disk.sync()
    while (true) {
      try {
        const charge = { customer, amount, key: order }
        await machine.call('bank', 'charge', charge, { timeoutMs: 500 })
        return { paid: true }
      } catch {
        // No answer. Try again.
      }
    }
  })
}

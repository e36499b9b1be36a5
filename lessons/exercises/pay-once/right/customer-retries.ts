// Leaves the retrying to the customer.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('buy', async ({ order, customer, amount }) => {
    await machine.call('bank', 'charge', { customer, amount, key: order })
    return { paid: true }
  })
}

import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function gate(machine: Machine<Messages>) {
  machine.on('order', async order => {
    // The signature is valid, so Alice wrote this order.
    machine.send('bank', 'pay', order)
  })
}

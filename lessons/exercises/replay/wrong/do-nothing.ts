// breaks: paid
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function gate(machine: Machine<Messages>) {
  machine.on('order', () => new Promise(() => {}))
}

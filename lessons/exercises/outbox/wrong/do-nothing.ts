// breaks: answered
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('place', () => new Promise(() => {}))
}

// breaks: prompt
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('invite', () => new Promise(() => {}))
}

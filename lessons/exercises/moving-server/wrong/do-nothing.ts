// breaks: answered
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('quote', () => new Promise(() => {}))
}

// breaks: answered
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function replica(machine: Machine<Messages>) {
  machine.on('put', () => new Promise(() => {}))
  machine.on('read', () => new Promise(() => {}))
}

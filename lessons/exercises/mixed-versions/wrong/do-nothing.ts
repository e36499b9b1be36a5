// breaks: moved
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function v1(machine: Machine<Messages>) {
  machine.on('move', () => new Promise(() => {}))
}

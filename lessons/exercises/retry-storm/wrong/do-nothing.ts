// breaks: prompt
// Ignores every request.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function client(machine: Machine<Messages>) {
  machine.on('job', () => new Promise(() => {}))
}

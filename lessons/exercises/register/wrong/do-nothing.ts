// breaks: answered
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function register(machine: Machine<Messages>) {
  machine.on('write', () => new Promise(() => {}))
  machine.on('read', () => new Promise(() => {}))
}

// breaks: serves
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function storage(machine: Machine<Messages>) {
  machine.on('read', () => new Promise(() => {}))
  machine.on('write', () => new Promise(() => {}))
}

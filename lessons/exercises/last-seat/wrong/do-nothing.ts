// breaks: sells
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function office(machine: Machine<Messages>) {
  machine.on('book', () => new Promise(() => {}))
}

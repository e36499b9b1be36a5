// breaks: answered
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('page', () => new Promise(() => {}))
}

// breaks: fast
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function counter(machine: Machine<Messages>) {
  machine.on('like', () => new Promise(() => {}))
  machine.on('count', () => new Promise(() => {}))
}

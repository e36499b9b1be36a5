// breaks: fast
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function cart(machine: Machine<Messages>) {
  machine.on('add', () => new Promise(() => {}))
  machine.on('remove', () => new Promise(() => {}))
  machine.on('list', () => new Promise(() => {}))
}

// breaks: fast
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function chat(machine: Machine<Messages>) {
  machine.on('post', () => new Promise(() => {}))
  machine.on('read', () => new Promise(() => {}))
}

// breaks: fast
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', () => new Promise(() => {}))
  machine.on('load', () => new Promise(() => {}))
}

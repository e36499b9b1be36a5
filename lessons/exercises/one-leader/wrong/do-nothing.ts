// breaks: elects
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function server(machine: Machine<Messages>) {
  machine.on('campaign', () => new Promise(() => {}))
}

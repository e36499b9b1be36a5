// breaks: answered
// Never answers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function store(machine: Machine<Messages>) {
  machine.on('put', () => new Promise(() => {}))
  machine.on('get', () => new Promise(() => {}))
}

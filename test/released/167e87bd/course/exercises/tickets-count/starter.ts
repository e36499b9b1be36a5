import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function office(machine: Machine<Messages>) {
  const last = 1
  machine.inspect(() => ({ last }))
  machine.on('take', () => ({ number: last }))
}

// breaks: answered
// Keeps no copy, and asks paris instead.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function replica(machine: Machine<Messages>) {
  const table: Record<string, string> = {}
  machine.on('put', ({ key, value }) => {
    table[key] = value
    return {}
  })
  machine.on('read', () => (machine.id === 'paris' ? { table } : machine.call('paris', 'read', {})))
}

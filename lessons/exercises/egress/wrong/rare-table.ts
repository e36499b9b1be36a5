// breaks: cheap
// Ships the whole table, as rarely as the deadline allows.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function replica(machine: Machine<Messages>) {
  let table: Record<string, string> = {}
  machine.on('put', ({ key, value }) => {
    table[key] = value
    return {}
  })
  machine.on('read', () => ({ table }))
  if (machine.id === 'paris') machine.every(4900, () => machine.send('boston', 'whole-table', { table }))
  machine.on('whole-table', copy => {
    table = copy.table
  })
}

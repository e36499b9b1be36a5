import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('export', async () => {
    const { rows } = await machine.call('db', 'list', {}, { timeoutMs: 5000 })
    return { ids: rows.map(row => row.id) }
  })
}

// breaks: exact
// Overlapping pages only make up for a few deletions.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('export', async () => {
    const ids: number[] = []
    for (let offset = 0; ; offset += 5) {
      const page = { offset, limit: 10 }
      const { rows } = await machine.call('db', 'list', page)
      ids.push(...rows.map(row => row.id))
      if (rows.length < 10) return { ids: [...new Set(ids)] }
    }
  })
}

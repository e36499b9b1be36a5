// breaks: exact
// A second export only looks at the end of the list.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  const ids: number[] = []
  machine.on('export', async () => {
    while (true) {
      const page = { after: ids.at(-1), limit: 10 }
      const { rows } = await machine.call('db', 'list', page)
      ids.push(...rows.map(row => row.id))
      if (rows.length < 10) return { ids }
    }
  })
}

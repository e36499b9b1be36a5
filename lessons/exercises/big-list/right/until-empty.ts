// Follows the cursor recursively, in smaller pages, until one is empty.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  async function idsAfter(after: number): Promise<number[]> {
    const { rows } = await machine.call('db', 'list', { after, limit: 7 })
    const ids = rows.map(row => row.id)
    return ids.length === 0 ? [] : [...(await idsAfter(Math.max(...ids))), ...ids]
  }
  machine.on('export', async () => ({ ids: await idsAfter(0) }))
}

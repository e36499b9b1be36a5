// breaks: correct
// Keeps prices from earlier pages.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  const known = new Map()
  machine.on('page', async ({ ids }) => {
    const missing = [...new Set(ids)].filter(id => !known.has(id))
    while (missing.length > 0) {
      const { rows } = await machine.call('db', 'get-many', { ids: missing.splice(0, 15) })
      for (const { id, price } of rows) known.set(id, price)
    }
    return { prices: ids.map(id => known.get(id)) }
  })
}

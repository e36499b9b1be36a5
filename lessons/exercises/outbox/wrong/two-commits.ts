// breaks: published
// A crash can separate the order from its outbox row.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('place', async ({ id }) => {
    const insert = [
      { table: 'orders', id },
      { table: 'outbox', id },
    ]
    for (const row of insert) await machine.call('db', 'commit', { insert: [row] })
    return {}
  })

  machine.every(2000, async () => {
    try {
      const { ids } = await machine.call('db', 'scan', { table: 'outbox' })
      for (const id of ids) {
        await machine.call('broker', 'publish', { id })
        const remove = [{ table: 'outbox', id }]
        await machine.call('db', 'commit', { remove })
      }
    } catch {
      // Whatever is still in the outbox gets another turn.
    }
  })
}

// breaks: published
// Removes all rows once the broker has answered for one of them. The others are retried from memory.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('place', async ({ id }) => {
    const insert = [
      { table: 'orders', id },
      { table: 'outbox', id },
    ]
    return await machine.call('db', 'commit', { insert })
  })

  const publish = (id: string): Promise<unknown> =>
    machine.call('broker', 'publish', { id }, { timeoutMs: 200 }).catch(() => publish(id))

  async function relay() {
    const { ids } = await machine.call('db', 'scan', { table: 'outbox' })
    if (ids.length === 0) return
    await Promise.race(ids.map(publish))
    await machine.call('db', 'commit', { remove: ids.map(id => ({ table: 'outbox', id })) })
  }

  void (async () => {
    while (true) {
      await relay().catch(() => {})
      await machine.sleep(1000)
    }
  })()
}

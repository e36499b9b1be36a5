// breaks: answered
// Three workers each save an order and then publish it, so a fourth order has to wait for the broker.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  let freeWorkers = 3

  const publish = (id: string): Promise<unknown> =>
    machine.call('broker', 'publish', { id }, { timeoutMs: 200 }).catch(() => publish(id))

  machine.on('place', async ({ id }) => {
    while (freeWorkers === 0) await machine.sleep(10)
    freeWorkers -= 1
    const insert = [
      { table: 'orders', id },
      { table: 'outbox', id },
    ]
    const saved = machine.call('db', 'commit', { insert })
    saved
      .then(() => publish(id))
      .catch(() => {})
      .finally(() => (freeWorkers += 1))
    return await saved
  })

  async function relay(id: string) {
    await machine.call('broker', 'publish', { id })
    await machine.call('db', 'commit', { remove: [{ table: 'outbox', id }] })
  }

  machine.every(2000, async () => {
    const { ids } = await machine.call('db', 'scan', { table: 'outbox' }).catch(() => ({ ids: [] }))
    await Promise.allSettled(ids.map(relay))
  })
}

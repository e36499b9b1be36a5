// breaks: fresh
// Checks its lease with a get, and a change slips in before the set.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  let leases = 0

  machine.on('look', async () => {
    const { value } = await machine.call('cache', 'get', {})
    if (typeof value === 'number') return { price: value }
    const lease = `${machine.id}-${++leases}`
    await machine.call('cache', 'set', { value: lease, ifEqual: null })
    const { price } = await machine.call('db', 'read', {})
    const now = await machine.call('cache', 'get', {})
    if (now.value === lease) await machine.call('cache', 'set', { value: price })
    return { price }
  })

  machine.on('change', async ({ price }) => {
    await machine.call('db', 'write', { price })
    await machine.call('cache', 'delete', {})
    return {}
  })
}

// Takes no lease. Each change leaves a unique string, which an older fill does not expect.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('look', async () => {
    const { value } = await machine.call('cache', 'get', {})
    if (typeof value === 'number') return { price: value }
    const { price } = await machine.call('db', 'read', {})
    await machine.call('cache', 'set', { value: price, ifEqual: value })
    return { price }
  })

  machine.on('change', async ({ price }) => {
    await machine.call('db', 'write', { price })
    await machine.call('cache', 'set', { value: crypto.randomUUID() })
    return {}
  })
}

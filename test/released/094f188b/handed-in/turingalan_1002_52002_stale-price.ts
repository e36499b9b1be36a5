// breaks: cached
// Is always fresh, and never uses the cache.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('look', async () => {
    const { price } = await machine.call('db', 'read', {})
    return { price }
  })

  machine.on('change', async ({ price }) => {
    await machine.call('db', 'write', { price })
    return {}
  })
}

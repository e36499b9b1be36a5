// breaks: fresh
// web1 does all fills and changes in turn, but waits at most a second for the one before.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  let last: Promise<unknown> = Promise.resolve()

  function exclusively<Result>(work: () => Promise<Result>) {
    const result = Promise.race([last, machine.sleep(1000)]).then(work)
    last = result
    return result
  }

  machine.on('look', async () => {
    if (machine.id !== 'web1') return machine.call('web1', 'look', {}, { timeoutMs: 10_000 })
    const { value } = await machine.call('cache', 'get', {})
    if (typeof value === 'number') return { price: value }
    return exclusively(async () => {
      const { price } = await machine.call('db', 'read', {})
      await machine.call('cache', 'set', { value: price })
      return { price }
    })
  })

  machine.on('change', async ({ price }) => {
    if (machine.id !== 'web1') return machine.call('web1', 'change', { price }, { timeoutMs: 10_000 })
    return exclusively(async () => {
      await machine.call('db', 'write', { price })
      return machine.call('cache', 'delete', {})
    })
  })
}

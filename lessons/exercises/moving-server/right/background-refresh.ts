// Refreshes the address on a timer, and once after a failure.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  let address = machine.call('dns', 'resolve', {})
  function refresh() {
    address = machine.call('dns', 'resolve', {})
  }
  address.then(({ ttlMs }) => machine.every(ttlMs / 2, refresh))

  async function ask(item: string) {
    const { host, port } = await address
    return machine.call(host, 'price', { port, item })
  }
  machine.on('quote', ({ item }) =>
    ask(item).catch(() => {
      refresh()
      return ask(item)
    }),
  )
}

// breaks: once
// Counts the life of a nonce from its arrival.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function gate(machine: Machine<Messages>) {
  const opensAt = machine.disk.get('started') ? Date.now() + 7000 : 0
  machine.disk.set('started', true)
  const started = machine.disk.sync()
  const seen = new Set<string>()

  machine.on('order', async order => {
    await started
    if (Date.now() <= opensAt || Date.now() - order.signedAt > 5000 || seen.has(order.nonce)) return
    seen.add(order.nonce)
    setTimeout(() => seen.delete(order.nonce), 5000)
    machine.send('bank', 'pay', order)
  })
}

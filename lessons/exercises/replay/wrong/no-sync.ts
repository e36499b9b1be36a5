// breaks: once
// A crash loses the nonces.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function gate(machine: Machine<Messages>) {
  const isFresh = (signedAt: number) => Date.now() - signedAt <= 6000

  machine.on('order', async order => {
    const seen = machine.disk.get<(typeof order)[]>('seen') ?? []
    if (!isFresh(order.signedAt)) return
    if (seen.some(old => old.nonce === order.nonce)) return

    const recent = seen.filter(old => isFresh(old.signedAt))
    machine.disk.set('seen', [...recent, order])
    machine.send('bank', 'pay', order)
  })
}

// breaks: paid
// Takes an overtaken order for a copy.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function gate(machine: Machine<Messages>) {
  const isFresh = (signedAt: number) => Date.now() - signedAt <= 6000

  machine.on('order', async order => {
    const seen = machine.disk.get<(typeof order)[]>('seen') ?? []
    if (!isFresh(order.signedAt)) return
    if (seen.some(old => old.signedAt >= order.signedAt)) return

    const recent = seen.filter(old => isFresh(old.signedAt))
    machine.disk.set('seen', [...recent, order])
    await machine.disk.sync()
    machine.send('bank', 'pay', order)
  })
}

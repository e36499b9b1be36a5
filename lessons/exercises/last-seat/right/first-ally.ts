// Reserves the seat locally, and keeps asking both peers until one agrees.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function office(machine: Machine<Messages>) {
  let holder: string | undefined
  machine.on('reserve', ({ customer }) => {
    holder ??= customer
    return holder === customer
  })
  machine.on('book', async ({ customer }) => {
    if (holder) throw machine.refuse('taken')
    holder = customer
    return new Promise(resolve => {
      async function ask(peer: string) {
        try {
          if (await machine.call(peer, 'reserve', { customer }, { timeoutMs: 3000 })) resolve({ booked: true })
        } catch {
          ask(peer)
        }
      }
      machine.peers.forEach(ask)
    })
  })
}

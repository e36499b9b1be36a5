// breaks: sells
// Takes a slow office for one that is cut off.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function office(machine: Machine<Messages>) {
  let holder: string | undefined

  function hold(customer: string) {
    holder ??= customer
    machine.show(holder)
    return holder === customer ? 'yes' : 'no'
  }

  machine.on('hold', ({ customer }) => hold(customer))

  machine.on('book', async ({ customer }) => {
    const votes = [hold(customer)]
    for (const peer of machine.peers) {
      try {
        votes.push(await machine.call(peer, 'hold', { customer }, { timeoutMs: 200 }))
      } catch {}
    }
    return { booked: votes.filter(vote => vote === 'yes').length >= 2 }
  })
}

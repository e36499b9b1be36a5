// breaks: sells
// Lets n1 decide, even when n1 is cut off.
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
    const votes = []
    for (const peer of ['n1']) {
      try {
        votes.push(await machine.call(peer, 'hold', { customer }))
      } catch {}
    }
    return { booked: votes.filter(vote => vote === 'yes').length === 1 }
  })
}

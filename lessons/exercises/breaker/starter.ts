import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  machine.on('page', async ({ product }) => {
    try {
      const { stars } = await machine.call('ratings', 'rating', { product })
      return { stars }
    } catch {
      // Refused, or no answer for a second. Do without the stars.
      return { stars: null }
    }
  })
}

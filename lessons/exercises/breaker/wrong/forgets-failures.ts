// breaks: spares
// A timer resets the count, so failures that are far apart never open the breaker.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  let failures = 0
  let nextTrial = 0

  machine.every(10_000, () => {
    if (failures < 5) failures = 0
  })

  machine.on('page', async ({ product }) => {
    if (failures >= 5) {
      if (performance.now() < nextTrial) return { stars: null }
      nextTrial = performance.now() + 2000
      machine.show('half-open')
    }
    try {
      const answer = await machine.call('ratings', 'rating', { product })
      failures = 0
      return answer
    } catch {
      failures++
      nextTrial = performance.now() + 2000
      return { stars: null }
    } finally {
      machine.show(failures >= 5 ? 'open' : 'closed')
    }
  })
}

// breaks: stars
// Waits far too long after a long outage.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  let failures = 0
  let probing: Promise<void> | undefined
  const ask = (product: string) => machine.call('ratings', 'rating', { product }, { timeoutMs: 400 }).catch(() => null)

  async function probe() {
    let pauseMs = 1000
    do {
      pauseMs *= 3
      await machine.sleep(pauseMs)
    } while (!(await ask('probe')))
    failures = 0
    probing = undefined
  }

  machine.on('page', async ({ product }) => {
    if (probing) return { stars: null }
    const answer = await ask(product)
    failures = answer ? 0 : failures + 1
    if (failures >= 5) probing ??= probe()
    return answer ?? { stars: null }
  })
}

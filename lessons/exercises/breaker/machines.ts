import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function ratings(machine: Machine<Messages>, world: World) {
  const known = new Map<string, number>()
  let outages = 0
  let hangs = false
  let isFlaky = false
  let successes = 0
  machine.show('works')

  world.on('flaky', () => {
    isFlaky = true
  })

  world.on('outage', async outage => {
    outages++
    hangs = outage.hangs
    machine.show('down')
    await machine.sleep(outage.seconds * 1000)
    if (--outages > 0) return
    world.note('back')
    machine.show('works')
  })

  machine.on('rating', async body => {
    world.expect(body, { product: 'string' })
    const { product } = body
    if (outages > 0 && hangs) return new Promise<never>(() => {})
    if (outages > 0 || (isFlaky && successes >= 2)) {
      successes = 0
      throw machine.refuse('unavailable')
    }
    if (world.setup.workMs > 0) await machine.sleep(world.setup.workMs)
    successes++
    const stars = known.get(product) ?? 1 + Math.floor(Math.random() * 5)
    known.set(product, stars)
    return { stars }
  })
}

export function visitor(machine: Machine<Messages>, world: World) {
  world.on('page', async ({ product }) => {
    machine.show('waits')
    try {
      const answer = await machine.call('shop', 'page', { product }, { timeoutMs: 2011 })
      world.expect(answer, { stars: 'number|null' })
      machine.show(answer.stars === null ? 'no stars' : `stars: ${answer.stars}`)
      return answer.stars
    } catch {
      machine.show('no page')
    }
  })
}

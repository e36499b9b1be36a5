import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function bank(machine: Machine<Messages>, world: World) {
  const keys = new Set<string>()
  let total = 0
  machine.show('took $0')

  machine.on('charge', body => {
    world.expect(body, { customer: 'string', amount: 'number', key: 'string|undefined' })
    const { customer, amount, key, ...unknown } = body
    if (key === undefined) for (const name of Object.keys(unknown)) world.note('ignored', { name })
    if (key !== undefined && keys.has(key)) {
      world.note('repeated')
      return {}
    }
    if (key !== undefined) keys.add(key)
    total += amount
    world.note('charged', { customer, amount })
    machine.show(`took $${total}`)
    return {}
  })
}

export function customer(machine: Machine<Messages>, world: World) {
  world.on('order', async ({ order, amount }) => {
    machine.show('waits')
    for (let timeoutMs = 2000; ; timeoutMs = Math.min(1.5 * timeoutMs, 30_000)) {
      const body = { order, customer: machine.id, amount }
      const answer = await machine.call('shop', 'buy', body, { timeoutMs }).catch(() => ({ paid: false }))
      world.expect(answer, { paid: 'boolean' })
      if (answer.paid) return machine.show('paid')
      await machine.sleep(500)
    }
  })
}

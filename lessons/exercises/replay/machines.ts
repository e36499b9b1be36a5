import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function customer(machine: Machine<Messages>, world: World) {
  world.on('sign', ({ amount, nonce }) => {
    world.note('signed', { amount, nonce })
    machine.send('router', 'packet', { amount, nonce, signedAt: Date.now() })
  })
}

export function router(machine: Machine<Messages>, world: World) {
  const recorded: Messages['order']['body'][] = []
  machine.show('Mallory')

  machine.on('packet', (order, from) => {
    if (from !== 'alice') return
    recorded.push(order)
    machine.send('gate', 'order', order)
  })

  world.on('replay', ({ nonce }) => {
    const order = nonce ? recorded.find(other => other.nonce === nonce) : recorded.at(-1)
    if (order) machine.send('gate', 'order', order)
  })
}

export function bank(machine: Machine<Messages>, world: World) {
  let total = 0
  machine.show('paid $0')

  machine.on('pay', order => {
    world.expect(order, { amount: 'number', nonce: 'string' })
    total += order.amount
    machine.show(`paid $${total}`)
    world.note('paid', order)
  })
}

import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

const addressAfter = (moves: number, { setup }: World) => ({
  host: (setup.salt + moves) % 2 === 0 ? 'east' : 'west',
  port: 8000 + ((setup.salt * (moves + 1)) % 997),
})

export function dns(machine: Machine<Messages>, world: World) {
  let moves = 0
  machine.show(addressAfter(moves, world).host)
  world.on('move', () => machine.show(addressAfter(++moves, world).host))

  machine.on('resolve', () => {
    world.note('resolved')
    return { ...addressAfter(moves, world), ttlMs: world.setup.ttlMs }
  })
}

export function server(machine: Machine<Messages>, world: World) {
  const ports = new Map<number, { old?: string; movedMs?: number }>()
  let moves = 0

  function open() {
    const { host, port } = addressAfter(moves, world)
    if (host === machine.id) ports.set(port, {})
    machine.show(host === machine.id ? `:${port}` : moves > 0 ? 'retired' : 'spare')
  }
  open()

  world.on('move', ({ old }) => {
    const { host, port } = addressAfter(moves++, world)
    if (host === machine.id) ports.set(port, { old, movedMs: world.now() })
    open()
  })

  machine.on('price', async body => {
    world.expect(body, { port: 'number', item: 'string' })
    const service = ports.get(body.port)
    if (!service) throw machine.refuse('closed')
    if (service.old && service.old !== 'still answers') {
      world.note('failed')
      if (service.old === 'refuses') throw machine.refuse('closed')
      await new Promise(() => {})
    }
    const price = 10 + Math.floor(Math.random() * 90)
    world.note('priced', { item: body.item, price, movedMs: service.movedMs })
    return { price }
  })
}

export function customer(machine: Machine<Messages>, world: World) {
  world.on('ask', async ({ item }) => {
    const answer = await machine.call('app', 'quote', { item }, { timeoutMs: 3000 }).catch(() => undefined)
    if (answer !== undefined) world.expect(answer, { price: 'number' })
    return answer
  })
}

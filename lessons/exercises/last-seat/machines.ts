import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function customer(machine: Machine<Messages>, world: World) {
  world.on('book', async ({ office }) => {
    machine.show('waits')
    const answer = await machine
      .call(office, 'book', { customer: machine.id }, { timeoutMs: 30_000 })
      .catch(error => (error.code === 'timeout' ? ('silence' as const) : { booked: false }))
    if (answer === 'silence') return machine.show('no answer')
    world.expect(answer, { booked: 'boolean' })
    world.note(answer.booked ? 'booked' : 'declined', { office })
    machine.show(answer.booked ? 'has seat' : 'no seat')
    return answer.booked
  })
}

import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function client(machine: Machine<Messages>, world: World) {
  for (const type of ['put', 'get'])
    world.on(type, async body => {
      machine.show('waits')
      try {
        const answer = await machine.call('store', type, body, { timeoutMs: 5010 })
        if (type === 'get') world.expect(answer, { value: 'string|null' })
        machine.show(type === 'get' ? `got ${answer.value}` : `put ${body.value}`)
      } catch {
        machine.show('no answer')
      }
    })
}

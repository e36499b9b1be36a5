import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function user(machine: Machine<Messages>, world: World) {
  for (const type of ['like', 'count'])
    world.on(type, async ({ to }) => {
      try {
        const answer = await machine.call(to, type, {}, { timeoutMs: 105 })
        if (type === 'count') world.expect(answer, { likes: 'number' })
        machine.show(type === 'count' ? `sees ${answer.likes}` : 'likes it')
      } catch {
        machine.show('no answer')
      }
    })
}

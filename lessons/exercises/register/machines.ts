import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function client(machine: Machine<Messages>, world: World) {
  for (const type of ['read', 'write'])
    world.on(type, async ({ to, value, timeoutMs }) => {
      machine.show(type === 'read' ? 'reads' : `writes ${value}`)
      try {
        const answer = await machine.call(to, type, { value }, { timeoutMs })
        if (type === 'read') world.expect(answer, { value: 'number|null' })
        machine.show(type === 'read' ? `read ${answer.value}` : `wrote ${value}`)
        return 'ok'
      } catch (error) {
        machine.show('no answer')
        return error.code === 'timeout' ? 'timeout' : 'refused'
      }
    })
}

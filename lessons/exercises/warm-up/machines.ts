import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function station(machine: Machine<Messages>, world: World) {
  machine.on('measure', async body => {
    world.expect(body, { city: 'string' })
    await machine.sleep(world.setup.measureMs)
    return { degrees: Math.floor(Math.random() * 20) - 5 }
  })
}

export function user(machine: Machine<Messages>, world: World) {
  world.on('ask', async ({ city }) => {
    machine.show('waits')
    const answer = await machine.call('app', 'weather', { city }).catch(() => undefined)
    if (answer === undefined) return machine.show('gave up')
    world.expect(answer, { degrees: 'number|null' })
    machine.show(answer.degrees === null ? 'no data' : `${answer.degrees} C`)
  })
}

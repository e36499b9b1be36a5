import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function server(machine: Machine<Messages>, world: World) {
  let backMs = 0
  let calls = 0
  machine.show('ready')

  world.on('outage', async ({ seconds }) => {
    backMs = Math.max(backMs, world.now() + seconds * 1000)
    calls = 0
    machine.show('busy')
    await machine.sleep(seconds * 1000)
    if (world.now() >= backMs) machine.show('ready')
  })

  machine.on('upload', body => {
    world.expect(body, { id: 'string' })
    if (world.now() < backMs) {
      machine.show(`busy\ncall ${++calls}`)
      if (calls > 200) return new Promise(() => {})
      throw machine.refuse('busy')
    }
    world.note('uploaded', { id: body.id })
    return {}
  })
}

export function cron(machine: Machine<Messages>, world: World) {
  world.on('job', ({ client, id }) => machine.call(client, 'job', { id }, { timeoutMs: 99_000 }).catch(() => {}))
}

import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function database(machine: Machine<Messages>, world: World) {
  let { profile } = world.setup
  const show = () => machine.show(`${Object.keys(profile).length - 1 + Object.keys(profile.address).length} fields`)
  show()

  machine.on('load', () => ({ profile }))

  machine.on('save', (body, from) => {
    world.expect(body, { profile: 'object' })
    world.expect(body.profile, { address: 'object' })
    world.note('saved', { from, before: profile, after: body.profile })
    profile = body.profile
    show()
    return {}
  })
}

export function nextVersion(machine: Machine, world: World) {
  for (const type of ['set', 'unset'])
    machine.on(type, async (body, from) => {
      if (from !== 'alice') world.complain('Only Alice talks to v2; call "db" instead.')
      const { profile } = await machine.call('db', 'load')
      const [field, inner] = body.path.split('.')
      if (inner) profile[field][inner] = body.value
      else profile[field] = body.value
      await machine.call('db', 'save', { profile })
    })
}

export function user(machine: Machine<Messages>, world: World) {
  // Alice does one thing at a time, so the two versions never race.
  let queue: Promise<unknown> = Promise.resolve()
  function inTurn(action: () => Promise<unknown>) {
    queue = queue.then(action)
    return queue
  }

  const edit = (body: object) => machine.call('v2', 'value' in body ? 'set' : 'unset', body)

  async function move(body: { city: string }) {
    const answer = await machine.call('v1', 'move', body, { timeoutMs: 3000 }).catch(() => undefined)
    if (answer !== undefined) world.expect(answer, { theme: 'string' })
    return answer
  }

  world.on('edit', body => inTurn(() => edit(body)))
  world.on('move', body => inTurn(() => move(body)))
  world.on('feature', body => inTurn(() => edit(body).then(() => move({ city: 'Rome' }))))
}

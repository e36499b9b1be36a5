import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function database(machine: Machine<Messages>, world: World) {
  const ids: number[] = [...world.setup.ids]
  const used = new Set(ids)
  let link: Promise<unknown> = Promise.resolve()
  const show = () => machine.show(`rows: ${ids.length}`)
  show()

  world.on('add', ({ near }) => {
    if (ids.length >= 50) return
    let id = near
    while (used.has(id)) id++
    used.add(id)
    ids.push(id)
    ids.sort((a, b) => a - b)
    world.note('added', { id })
    show()
  })

  world.on('delete', ({ index }) => {
    for (const id of ids.splice(index, 1)) world.note('deleted', { id })
    show()
  })

  machine.on('list', body => {
    const optional = 'number|null|undefined'
    world.expect(body, { after: optional, offset: optional, limit: optional })
    const { after, offset, limit, ...rest } = body ?? {}
    for (const name of Object.keys(rest)) world.complain(`"list" has no field "${name}"; use after, offset or limit.`)
    const answer = link.then(async () => {
      const page = ids
        .filter(id => id > (after ?? 0))
        .slice(offset ?? 0)
        .slice(0, limit ?? Infinity)
      world.note('page', { count: page.length, first: page[0], last: page.at(-1) })
      await machine.sleep(50 * page.length)
      return { rows: page.map(id => ({ id })) }
    })
    link = answer
    return answer
  })
}

export function customer(machine: Machine<Messages>, world: World) {
  world.on('export', async () => {
    const answer = await machine.call('app', 'export', {}, { timeoutMs: 10_000 }).catch(() => undefined)
    if (answer !== undefined) world.expect(answer, { ids: 'array' })
    return answer?.ids
  })
}

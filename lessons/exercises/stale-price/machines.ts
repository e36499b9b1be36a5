import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export const FIRST_PRICE = 10

function ignore(fields: object, world: World) {
  for (const name of Object.keys(fields)) world.note('ignored', { name })
}

export function db(machine: Machine<Messages>, world: World) {
  let price = FIRST_PRICE
  machine.show(`$${price}`)
  machine.on('read', () => ({ price }))
  machine.on('write', body => {
    world.expect(body, { price: 'number' })
    const { price: written, ...unknown } = body
    ignore(unknown, world)
    price = written
    machine.show(`$${price}`)
    world.note('stored', { price })
    return {}
  })
}

export function cache(machine: Machine<Messages>, world: World) {
  let entry: number | string | null = null
  machine.show('empty')
  machine.on('get', () => ({ value: entry }))
  machine.on('set', body => {
    world.expect(body, { value: 'number|string' })
    const { value, ifEqual = entry, ...unknown } = body
    ignore(unknown, world)
    if (ifEqual === entry) {
      entry = value
      machine.show(`${value}`)
      world.note('filled', { value })
    } else world.note('kept', { value })
    return {}
  })
  machine.on('delete', body => {
    ignore({ ...body }, world)
    entry = null
    machine.show('empty')
    world.note('emptied')
    return {}
  })
}

export function user(machine: Machine<Messages>, world: World) {
  let hasLeft = false
  for (const type of ['look', 'change'])
    world.on(type, async ({ to, price }) => {
      if (hasLeft) return
      try {
        const answer = await machine.call(to, type, { price }, { timeoutMs: 10_000 })
        if (type === 'look') world.expect(answer, { price: 'number' })
        machine.show(`$${price ?? answer.price}`)
      } catch {
        hasLeft = true
        machine.show('no answer')
      }
    })
}

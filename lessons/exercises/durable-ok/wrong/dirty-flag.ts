// breaks: stable
// The first of two overlapping puts clears the flag for both.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function store(machine: Machine<Messages>) {
  const dirty = new Set<string>()

  machine.on('put', async ({ key, value }) => {
    machine.disk.set(key, value)
    dirty.add(key)
    await machine.disk.sync()
    dirty.delete(key)
    return {}
  })

  machine.on('get', async ({ key }) => {
    const value = machine.disk.get(key) ?? null
    if (dirty.has(key)) await machine.disk.sync()
    return { value }
  })
}

// breaks: kept
// The value that is already there may not be synced yet.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function store(machine: Machine<Messages>) {
  machine.on('put', async ({ key, value }) => {
    if (machine.disk.get(key) === value) return {}
    machine.disk.set(key, value)
    await machine.disk.sync()
    return {}
  })

  machine.on('get', async ({ key }) => {
    const value = machine.disk.get(key) ?? null
    await machine.disk.sync()
    return { value }
  })
}

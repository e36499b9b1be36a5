// breaks: stable
// Shows a value that arrived during the sync.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function store(machine: Machine<Messages>) {
  machine.on('put', async ({ key, value }) => {
    machine.disk.set(key, value)
    await machine.disk.sync()
    return {}
  })
  machine.on('get', async ({ key }) => {
    await machine.disk.sync()
    const value = machine.disk.get(key) ?? null
    return { value }
  })
}

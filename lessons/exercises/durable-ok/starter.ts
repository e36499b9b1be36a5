import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function store(machine: Machine<Messages>) {
  machine.on('put', async ({ key, value }) => {
    machine.disk.set(key, value)
    machine.show(`${key} ${value}`)
    return {}
  })

  machine.on('get', async ({ key }) => {
    return { value: machine.disk.get(key) ?? null }
  })

  // A sync is slow, so do it in the background.
  machine.every(1000, () => machine.disk.sync())
}

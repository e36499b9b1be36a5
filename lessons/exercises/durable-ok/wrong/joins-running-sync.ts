// breaks: kept
// Relies on a sync that began before the write.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function store(machine: Machine<Messages>) {
  let syncing: Promise<void> | undefined
  const log = machine.disk.get<[string, string][]>('log') ?? []
  const values = new Map(log)

  machine.on('put', async ({ key, value }) => {
    log.push([key, value])
    machine.disk.set('log', log)
    syncing ??= machine.disk.sync()
    await syncing
    syncing = undefined
    values.set(key, value)
    machine.show(`${key} ${value}`)
    return {}
  })

  machine.on('get', ({ key }) => ({ value: values.get(key) ?? null }))
}

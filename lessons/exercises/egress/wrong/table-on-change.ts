// breaks: cheap
// Still ships the whole table, though only after a put.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function replica(machine: Machine<Messages>) {
  const table: Record<string, string> = {}
  const versions: Record<string, number> = {}

  async function ship(key: string, value: string, version: number) {
    while (versions[key] === version) {
      try {
        const delta = { key, version, value }
        return await machine.call('boston', 'delta', delta)
      } catch {
        // No acknowledgement.
      }
    }
  }

  machine.on('put', ({ key, value }) => {
    table[key] = value
    for (const [name, text] of Object.entries(table)) {
      versions[name] = (versions[name] ?? 0) + 1
      void ship(name, text, versions[name])
    }
    return {}
  })

  machine.on('delta', ({ key, version, value }) => {
    if (version <= (versions[key] ?? 0)) return
    table[key] = value
    versions[key] = version
  })

  machine.on('read', () => ({ table }))
}

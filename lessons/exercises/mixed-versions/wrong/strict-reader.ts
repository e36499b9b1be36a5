// breaks: moved
// Refuses a profile with an unknown field.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function v1(machine: Machine<Messages>) {
  machine.on('move', async ({ city }) => {
    const { profile: stored } = await machine.call('db', 'load', {})
    if (Object.keys(stored).length > 3) throw machine.refuse('unknown-field')
    const profile = { ...stored, address: { ...stored.address, city } }
    await machine.call('db', 'save', { profile })
    return { theme: profile.theme === 'dark' ? 'dark' : 'light' }
  })
}

import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function v1(machine: Machine<Messages>) {
  machine.on('move', async ({ city }) => {
    const { profile: stored } = await machine.call('db', 'load', {})
    const profile = {
      name: stored.name,
      theme: stored.theme === 'dark' ? 'dark' : 'light',
      address: { street: stored.address.street, city },
    }
    await machine.call('db', 'save', { profile })
    return { theme: profile.theme }
  })
}

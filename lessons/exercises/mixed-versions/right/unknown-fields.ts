// Sets the unknown fields aside, writes them back in another order, and skips a needless save.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function v1(machine: Machine<Messages>) {
  machine.on('move', async ({ city }) => {
    const { name, theme, address, ...unknown } = (await machine.call('db', 'load', {})).profile
    if (address.city !== city) {
      address.city = city
      await machine.call('db', 'save', { profile: { ...unknown, address, theme, name } })
    }
    return { theme: ['light', 'dark'].includes(theme) ? theme : 'light' }
  })
}

import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    await machine.call('primary', 'put', { text })
    return {}
  })

  machine.on('load', async () => {
    // The replica is much closer than the primary.
    const page = await machine.call('replica', 'get', {})
    return { text: page.text }
  })
}

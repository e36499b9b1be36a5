// breaks: fast
// Makes every load pay for the long trip.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    await machine.call('primary', 'put', { text })
    return {}
  })

  machine.on('load', async () => {
    const page = await machine.call('primary', 'get', {})
    return { text: page.text }
  })
}

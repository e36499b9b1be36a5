// breaks: fast
// Reads the primary for six seconds after a save.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    await machine.call('primary', 'put', { text })
    return { cookie: Date.now() + 6000 }
  })

  machine.on('load', async ({ cookie = 0 }) => {
    let page = await machine.call('replica', 'get', {})
    if (Date.now() < cookie) {
      page = await machine.call('primary', 'get', {})
    }
    return { text: page.text }
  })
}

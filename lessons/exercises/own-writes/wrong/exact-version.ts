// breaks: fast
// Rejects a replica that is ahead of the cookie.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    const { version } = await machine.call('primary', 'put', { text })
    return { cookie: version }
  })

  machine.on('load', async ({ cookie = 0 }) => {
    let page = await machine.call('replica', 'get', {})
    if (cookie && page.version !== cookie) {
      page = await machine.call('primary', 'get', {})
    }
    return { text: page.text }
  })
}

// breaks: own
// Remembers the version on only one of the servers.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  let latest = 0

  machine.on('save', async ({ text }) => {
    const { version } = await machine.call('primary', 'put', { text })
    latest = version
    return {}
  })

  machine.on('load', async () => {
    let page = await machine.call('replica', 'get', {})
    if (page.version < latest) {
      page = await machine.call('primary', 'get', {})
    }
    return { text: page.text }
  })
}

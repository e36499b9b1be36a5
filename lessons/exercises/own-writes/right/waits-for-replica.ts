// Polls the replica until it has caught up.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    const { version } = await machine.call('primary', 'put', { text })
    return { cookie: version }
  })

  machine.on('load', async ({ cookie = 0 }) => {
    let page = await machine.call('replica', 'get', {})
    while (page.version < cookie) {
      await machine.sleep(700)
      page = await machine.call('replica', 'get', {})
    }
    return { text: page.text }
  })
}

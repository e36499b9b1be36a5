// Carries the saved page, and answers with the newer of the two.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    const { version } = await machine.call('primary', 'put', { text })
    return { cookie: { text, version } }
  })

  machine.on('load', async ({ cookie }) => {
    let page = await machine.call('replica', 'get', {})
    if (cookie && page.version < cookie.version) {
      page = cookie
    }
    return { text: page.text }
  })
}

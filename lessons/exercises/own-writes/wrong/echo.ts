// breaks: fresh
// Shows users their own text for ever.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function web(machine: Machine<Messages>) {
  machine.on('save', async ({ text }) => {
    await machine.call('primary', 'put', { text })
    return { cookie: text }
  })

  machine.on('load', async ({ cookie }) => {
    const page = await machine.call('replica', 'get', {})
    return { text: cookie ?? page.text }
  })
}

import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('weather', async ({ city }) => {
    const options = { timeoutMs: 5000 }
    return await machine.call('station', 'measure', { city }, options)
  })
}

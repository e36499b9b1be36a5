import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('weather', async ({ city }) => {
    for (let attempt = 0; attempt < 3; attempt++) {
      try {
        const options = { timeoutMs: 200 }
        return await machine.call('station', 'measure', { city }, options)
      } catch {
        // Measuring again does no harm.
      }
    }
    return { degrees: null }
  })
}

// breaks: measured
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function app(machine: Machine<Messages>) {
  machine.on('weather', async ({ city }) => {
    return { degrees: null }
  })
}

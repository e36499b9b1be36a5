import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function shop(machine: Machine<Messages>) {
  async function insist(to: string, type: string, body: object) {
    while (true) {
      try {
        return await machine.call(to, type, body)
      } catch (error) {
        if (error.code !== 'timeout') throw error
        // No answer. A repeat does no harm, so try again.
      }
    }
  }

  machine.on('place', async ({ id }) => {
    await insist('db', 'commit', { insert: [{ table: 'orders', id }] })
    // Alice does not have to wait for the broker.
    void insist('broker', 'publish', { id })
    return {}
  })
}

// One-way gossip with cumulative acknowledgements, and one timer for all retries.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function register(machine: Machine<Messages>) {
  let state = { version: 0, value: null as number | null }
  let lastRound = 0
  const waiting = new Map<number, () => void>()

  function merge(other: typeof state) {
    if (other.version > state.version) state = other
  }

  function ping() {
    for (const peer of machine.peers) machine.send(peer, 'ping', { round: lastRound, state })
  }

  function exchange() {
    return new Promise<void>(resolve => {
      waiting.set(++lastRound, resolve)
      ping()
    })
  }

  machine.every(200, () => waiting.size > 0 && ping())

  machine.on('ping', (body, from) => {
    merge(body.state)
    machine.send(from, 'pong', { round: body.round, state })
  })

  machine.on('pong', body => {
    merge(body.state)
    for (const [round, resolve] of waiting) if (round <= body.round && waiting.delete(round)) resolve()
  })

  machine.on('write', async ({ value }) => {
    await exchange()
    state = { version: (Math.floor(state.version / 10) + 1) * 10 + Number(machine.id[1]), value }
    await exchange()
    return {}
  })

  machine.on('read', async () => {
    await exchange()
    const { value } = state
    await exchange()
    return { value }
  })
}

// breaks: kept
// Lets a later remove beat an add that it never saw.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function cart(machine: Machine<Messages>) {
  const latest = {}
  for (const type of ['add', 'remove'])
    machine.on(type, ({ item }) => {
      latest[item] = { type, time: Date.now() }
    })
  machine.on('list', () => ({ items: Object.keys(latest).filter(item => latest[item].type === 'add') }))
  machine.every(1000, () => machine.send(machine.peers[0], 'gossip', latest))
  machine.on('gossip', theirs => {
    for (const item of Object.keys(theirs))
      if (theirs[item].time > (latest[item]?.time ?? 0)) latest[item] = theirs[item]
  })
}

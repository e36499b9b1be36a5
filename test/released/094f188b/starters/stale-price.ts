// The price that came back (version f69793.4b8874)
//
// web1 and web2 run this file, and share one cache. Users call `look {}`
// (answer `{ price }`) and `change { price }` (answer `{}`) on either server,
// and wait 10 s for an answer. A change can bring back an earlier price.
//
// `db` has the true price. It takes `read {}` and answers `{ price }`, and it
// takes `write { price }`.
//
// `cache` has one entry, a number or a string, which never expires.
// - `get {}` answers `{ value }`, which is `null` if the entry is empty.
// - `set { value }` stores the value. With `ifEqual`, it does so only if the
//   entry equals that; `ifEqual: null` means empty.
// - `delete {}` empties the entry.
//
// Once a change is confirmed, every look that begins later must get that
// price or a newer one. If somebody looks once a second and nothing else
// happens, db must not be read from the third look on.
//
// What can go wrong: each message between the servers, db and cache can be up
// to 0.4 s late. Nothing is lost, and nothing crashes.
//
// The rules:
// - Nobody sees a price that has been replaced
// - A confirmed change is in the database
// - The cache spares the database
// - Every request is answered
//
// The other machines are in stale-price.machines.ts.

import type { Messages } from './stale-price.messages.js'
import type { Machine } from './netsplit.js'

export default function web(machine: Machine<Messages>) {
  machine.on('look', async () => {
    const { value } = await machine.call('cache', 'get', {})
    if (typeof value === 'number') return { price: value }
    const { price } = await machine.call('db', 'read', {})
    await machine.call('cache', 'set', { value: price })
    return { price }
  })

  machine.on('change', async ({ price }) => {
    await machine.call('db', 'write', { price })
    await machine.call('cache', 'delete', {})
    return {}
  })
}

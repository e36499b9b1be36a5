// breaks: kept
// Lets the next holder read while the answer of the lock is on its way.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function storage(machine: Machine<Messages>) {
  let stored = ''
  let queue: Promise<unknown> = Promise.resolve()
  machine.on('read', () => ({ text: stored }))
  machine.on('write', ({ token, text }) => {
    const done = queue.then(async () => {
      const current = await machine.call('lock', 'current', {}, { timeoutMs: 7000 })
      if (current.token !== token) throw machine.refuse('stale')
      stored = text
      return {}
    })
    queue = done.catch(() => {})
    return done
  })
}

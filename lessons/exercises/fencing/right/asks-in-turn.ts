// Asks the lock about each write, and lets nothing else happen until it has the answer.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function storage(machine: Machine<Messages>) {
  let stored = ''
  let queue: Promise<unknown> = Promise.resolve()
  machine.on('read', () => queue.then(() => ({ text: stored })))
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

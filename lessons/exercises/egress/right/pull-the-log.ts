// The copy asks for the part of a log that it lacks.
import type { Messages } from './messages'
import type { Machine } from './netsplit'

export default function replica(machine: Machine<Messages>) {
  const log: [string, string][] = []
  machine.on('put', ({ key, value }) => {
    log.push([key, value])
    return {}
  })
  machine.on('read', () => ({ table: Object.fromEntries(log) }))

  if (machine.id === 'boston') machine.every(1500, () => machine.send('paris', 'pull', { start: log.length }))
  machine.on('pull', ({ start }) => {
    if (start < log.length) machine.send('boston', 'entries', { start, entries: log.slice(start) })
  })
  machine.on('entries', ({ start, entries }) => {
    log.push(...entries.slice(log.length - start))
  })
}

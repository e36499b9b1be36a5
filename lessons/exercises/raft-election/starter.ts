import type { Messages } from './messages'
import type { Machine } from './netsplit'

type Role = 'follower' | 'candidate' | 'leader'

/** From the second stage on, an entry also holds a client's command, in fields of your choice. */
interface Entry {
  term: number
}

export default function raft(machine: Machine<Messages>) {
  let role: Role = 'follower'
  let term = 0
  let commitIndex = 0
  let log: Entry[] = []

  // The judge reads your state through this line. Keep it.
  machine.inspect(() => ({ role, term, commitIndex, log }))

  // Between servers. The names and the fields of these messages are yours to choose.

  machine.on('requestVote', (request, candidate) => {})

  machine.on('appendEntries', (request, leader) => {})

  // From clients: put from the second stage on, append and get from the fourth.

  machine.on('put', ({ key, value, client, seq }) => {
    throw machine.refuse('not-leader')
  })

  machine.on('append', ({ key, value, client, seq }) => {
    throw machine.refuse('not-leader')
  })

  machine.on('get', ({ key, client, seq }) => {
    throw machine.refuse('not-leader')
  })
}

import type { Messages } from './messages'
import type { Machine } from './netsplit'

interface Entry {
  term: number
}

const HEARTBEAT_MS = 50
const MIN_ELECTION_MS = 150
const MAX_ELECTION_MS = 300

export default function raft(machine: Machine<Messages>) {
  let term = 0
  let votedFor: string | null = null
  const log: Entry[] = []
  let role: 'follower' | 'candidate' | 'leader' = 'follower'
  const commitIndex = 0
  let electionTimer: ReturnType<typeof setTimeout>

  machine.inspect(() => ({ role, term, commitIndex, log }))

  const majority = Math.floor((machine.peers.length + 1) / 2) + 1

  // Terms

  /** A higher term in any request or reply makes this machine a follower in that term. */
  function observeTerm(theirs: number) {
    if (theirs <= term) return
    term = theirs
    votedFor = null
    role = 'follower'
  }

  /** Calls a peer. Returns null if no reply comes, or if the term has changed by the time it does. */
  async function ask(peer: string, type: string, body: object) {
    const askedIn = term
    const reply = await machine.call(peer, type, { ...body, term }).catch(() => null)
    if (reply !== null) observeTerm(reply.term)
    return term === askedIn ? reply : null
  }

  // Elections

  function resetElectionTimer() {
    clearTimeout(electionTimer)
    electionTimer = setTimeout(campaign, MIN_ELECTION_MS + Math.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS))
  }

  function campaign() {
    // A leader's timer keeps running too, for when it is deposed.
    resetElectionTimer()
    if (role === 'leader') return
    term++
    role = 'candidate'
    votedFor = machine.id

    const votes = new Set([machine.id])
    for (const peer of machine.peers)
      ask(peer, 'requestVote', {}).then(reply => {
        if (reply?.granted) votes.add(peer)
        if (reply && role === 'candidate' && votes.size >= majority) becomeLeader()
      })
  }

  machine.on('requestVote', (request, from) => {
    observeTerm(request.term)
    const granted = request.term === term && (votedFor ?? from) === from
    if (granted) {
      votedFor = from
      resetElectionTimer()
    }
    return { term, granted }
  })

  function becomeLeader() {
    role = 'leader'
    broadcast()
  }

  // Heartbeats

  function broadcast() {
    if (role === 'leader') for (const peer of machine.peers) ask(peer, 'appendEntries', {})
  }

  machine.on('appendEntries', (request, from) => {
    observeTerm(request.term)
    if (request.term < term) return { term, success: false }
    role = 'follower'
    resetElectionTimer()
    return { term, success: true }
  })

  // For later stages.
  for (const type of ['put', 'append', 'get'])
    machine.on(type, () => {
      throw machine.refuse('not-leader')
    })

  resetElectionTimer()
  machine.every(HEARTBEAT_MS, broadcast)
}

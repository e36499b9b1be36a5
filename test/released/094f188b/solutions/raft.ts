import type { Messages } from './messages'
import type { Machine } from './netsplit'

interface Command {
  type: 'put' | 'append' | 'get'
  key: string
  value?: string
  client: string
  seq: number
}

interface Entry {
  term: number
  command: Command
}

const HEARTBEAT_MS = 50
const MIN_ELECTION_MS = 150
const MAX_ELECTION_MS = 300

export default function raft(machine: Machine<Messages>) {
  // These three survive a crash. Call save() after every change to them.
  let term: number = machine.disk.get('term') ?? 0
  let votedFor: string | null = machine.disk.get('votedFor') ?? null
  const log: Entry[] = machine.disk.get('log') ?? []
  let saved = Promise.resolve()

  let role: 'follower' | 'candidate' | 'leader' = 'follower'
  let leader: string | null = null
  let commitIndex = 0
  let electionTimer: ReturnType<typeof setTimeout>

  // What a leader knows about each log: the next entry to send, and the last one that is known to match its own.
  const nextIndex = new Map<string, number>()
  const matchIndex = new Map<string, number>()

  // The state machine. It is rebuilt from the log after a crash.
  const values = new Map<string, string>()
  const lastSeq = new Map<string, number>()
  let lastApplied = 0
  const waiting = new Map<number, (entry: Entry) => void>()

  machine.inspect(() => ({ role, term, commitIndex, log }))

  const majority = Math.floor((machine.peers.length + 1) / 2) + 1
  const termAt = (index: number) => log[index - 1]?.term ?? 0

  function save() {
    machine.disk.set('term', term)
    machine.disk.set('votedFor', votedFor)
    machine.disk.set('log', log)
    saved = machine.disk.sync()
  }

  // Terms

  /** A higher term in any request or reply makes this machine a follower in that term. */
  function observeTerm(theirs: number) {
    if (theirs <= term) return
    term = theirs
    votedFor = null
    role = 'follower'
    leader = null
    save()
  }

  /** Calls a peer. Returns null if no reply comes, or if the term has changed by the time it does. */
  async function ask(peer: string, type: string, body: object) {
    const askedIn = term
    const reply = await machine.call(peer, type, { ...body, term }).catch(() => null)
    if (reply !== null) observeTerm(reply.term)
    return term === askedIn ? reply : null
  }

  /** Replies only once everything that the reply relies on is on disk. */
  async function replyWith(body: object) {
    const reply = { ...body, term }
    await saved
    return reply
  }

  // Elections

  function resetElectionTimer() {
    clearTimeout(electionTimer)
    electionTimer = setTimeout(campaign, MIN_ELECTION_MS + Math.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS))
  }

  async function campaign() {
    // A leader's timer keeps running too, for when it is deposed.
    resetElectionTimer()
    if (role === 'leader') return
    const electionTerm = ++term
    role = 'candidate'
    votedFor = machine.id
    leader = null
    save()
    await saved
    if (term !== electionTerm) return

    const votes = new Set([machine.id])
    for (const peer of machine.peers)
      ask(peer, 'requestVote', { lastIndex: log.length, lastTerm: termAt(log.length) }).then(reply => {
        if (reply?.granted) votes.add(peer)
        if (reply && role === 'candidate' && votes.size >= majority) becomeLeader()
      })
  }

  machine.on('requestVote', (request, from) => {
    observeTerm(request.term)
    const lastTerm = termAt(log.length)
    const isUpToDate = request.lastTerm > lastTerm || (request.lastTerm === lastTerm && request.lastIndex >= log.length)
    const granted = request.term === term && (votedFor ?? from) === from && isUpToDate
    if (granted) {
      votedFor = from
      save()
      resetElectionTimer()
    }
    return replyWith({ granted })
  })

  function becomeLeader() {
    role = 'leader'
    leader = machine.id
    matchIndex.clear()
    for (const peer of machine.peers) nextIndex.set(peer, log.length + 1)
    broadcast()
  }

  // Replication

  function broadcast() {
    if (role === 'leader') for (const peer of machine.peers) replicate(peer)
  }

  /** Sends a follower everything that it may lack. Without entries, this is the heartbeat. */
  async function replicate(peer: string) {
    const prevIndex = (nextIndex.get(peer) ?? 1) - 1
    const entries = log.slice(prevIndex)
    const reply = await ask(peer, 'appendEntries', { prevIndex, prevTerm: termAt(prevIndex), entries, commitIndex })
    if (reply?.success) recordMatch(peer, prevIndex + entries.length)
    else if (reply && nextIndex.get(peer) === prevIndex + 1) {
      nextIndex.set(peer, prevIndex)
      replicate(peer)
    }
  }

  function recordMatch(id: string, index: number) {
    // Replies can overtake one another.
    if (index <= (matchIndex.get(id) ?? 0)) return
    matchIndex.set(id, index)
    nextIndex.set(id, index + 1)
    const onMajority = [...matchIndex.values()].sort((a, b) => b - a)[majority - 1] ?? 0
    // An entry of an earlier term can be on a majority and still be overwritten, so counting does not commit it.
    if (termAt(onMajority) === term) commit(onMajority)
  }

  machine.on('appendEntries', (request, from) => {
    observeTerm(request.term)
    if (request.term < term) return replyWith({ success: false })
    role = 'follower'
    leader = from
    resetElectionTimer()

    const { prevIndex, prevTerm, entries } = request
    if (termAt(prevIndex) !== prevTerm) return replyWith({ success: false })
    // Entries that match stay, and so does what follows them, because this request may be an old one.
    const firstNew = entries.findIndex((entry: Entry, offset: number) => termAt(prevIndex + offset + 1) !== entry.term)
    if (firstNew >= 0) {
      log.splice(prevIndex + firstNew, Infinity, ...entries.slice(firstNew))
      save()
    }
    commit(Math.min(request.commitIndex, prevIndex + entries.length))
    return replyWith({ success: true })
  })

  // Clients

  function commit(index: number) {
    commitIndex = Math.max(commitIndex, index)
    while (lastApplied < commitIndex) {
      const entry = log[lastApplied++]
      apply(entry.command)
      waiting.get(lastApplied)?.(entry)
      waiting.delete(lastApplied)
    }
  }

  /** A retry can put a command into the log twice, so every machine skips what it has already applied. */
  function apply({ type, key, value = '', client, seq }: Command) {
    if (seq <= (lastSeq.get(client) ?? 0)) return
    lastSeq.set(client, seq)
    if (type === 'put') values.set(key, value)
    if (type === 'append') values.set(key, (values.get(key) ?? '') + value)
  }

  /** Appends a command to the log, and resolves once it is committed and applied. */
  async function submit(command: Command) {
    if (role !== 'leader') throw machine.refuse('not-leader', { leader })
    const submittedIn = term
    const index = log.push({ term, command })
    const applied = new Promise<Entry>(resolve => waiting.set(index, resolve))
    save()
    broadcast()
    // The leader's own copy counts only once it is on disk.
    await saved
    if (term === submittedIn) recordMatch(machine.id, index)
    // Another leader may have put something else at this index.
    if ((await applied).term !== submittedIn) throw machine.refuse('not-leader', { leader })
  }

  for (const type of ['put', 'append'] as const)
    machine.on(type, async request => {
      await submit({ type, ...request })
      return {}
    })

  // A read goes through the log too. Committing it proves that this machine still led when the read arrived.
  machine.on('get', async request => {
    await submit({ type: 'get', ...request })
    return { value: values.get(request.key) ?? '' }
  })

  resetElectionTimer()
  machine.every(HEARTBEAT_MS, broadcast)
}

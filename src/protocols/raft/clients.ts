import type { NodeId } from '../../kernel/ids.ts'
import { copyJson } from '../../kernel/json.ts'
import { isRead } from '../../kernel/operation.ts'
import { answerCall } from '../shared/answer-call.ts'
import type { Call } from '../shared/call.ts'
import { referToLeader, takeUnsentCalls } from '../shared/forwarding.ts'
import { answered, applyCommand, commandOf, type MachineState, readValue } from '../shared/kv-machine.ts'
import { minElectionUs } from './config.ts'
import { broadcast, propose } from './leader.ts'
import { entryAt, lastLogIndex } from './log.ts'
import { type PendingRead, type RaftOutbox, type RaftState, reachedByMajority } from './state.ts'

// What clients ask: writes go through the log, reads do not (dissertation, section 6.4).

/** How many times faster one clock may run than another. A lease is shortened by this factor (dissertation, section 6.4.1). */
const clockDriftBound = 1.1

/** A client's call, or one that another server passed on. */
export const receiveCall = (state: RaftState, from: NodeId, call: Call, now: number, out: RaftOutbox): void => {
  const { memory } = state
  const machine = isRead(call) ? readableAtOnce(state) : null
  if (machine !== null)
    answerCall(memory.self, out, from, call, { outcome: 'ok', output: readValue(machine, call.key) })
  else if (memory.role !== 'leader') referToLeader(memory, memory.leaderId, from, call, out)
  else if (isRead(call)) read(state, from, call, now, out)
  else write(state, from, call, now, out)
}

/** The state from which this server answers a read without asking anybody, if its mode of reading allows that. */
const readableAtOnce = (state: RaftState): MachineState | null => {
  const { config, leaderId, machine, role } = state.memory
  switch (config.reads) {
    case 'local':
      return machine
    case 'connected':
      return leaderId === null ? null : machine
    case 'read-only':
      return leaderId === null ? afterWholeLog(state) : machine
    case 'uncommitted':
      return role === 'leader' ? afterWholeLog(state) : null
    case 'nearest':
      return afterWholeLog(state)
    default:
      return null
  }
}

/** What the state machine will hold if all of the log is committed. Raft shows this to nobody; MongoDB and Redis do. */
const afterWholeLog = ({ disk, memory }: RaftState): MachineState => {
  const machine = copyJson(memory.machine)
  for (let index = memory.lastApplied + 1; index <= lastLogIndex(disk); index += 1) {
    const entry = entryAt(disk, index)
    if (entry?.command) applyCommand(machine, entry.command, { term: entry.term, index }, () => {})
  }
  return machine
}

const write = (state: RaftState, from: NodeId, call: Call, now: number, out: RaftOutbox): void => {
  const { disk, memory } = state
  const before = answered(memory.machine, call.session)
  if (before?.is === 'expired') return
  if (before !== undefined) {
    answerCall(memory.self, out, from, call, { outcome: 'ok', output: before.output })
    return
  }
  const { op, attempt } = call
  const place = { index: lastLogIndex(disk) + 1, term: disk.currentTerm }
  if (memory.config.writes === 'committed') memory.pendingWrites.push({ op, attempt, to: from, ...place })
  else {
    const result = applyCommand(afterWholeLog(state), commandOf(call), place, (key, _, over) =>
      out.note('applied', { key, op, over, index: place.index }),
    )
    if (result.is !== 'expired') answerCall(memory.self, out, from, call, { outcome: 'ok', output: result.output })
  }
  propose(state, commandOf(call), now, out)
}

/**
 * A leader's read (dissertation, section 6.4). It may be answered once commitIndex is known to be current (an entry of this term is
 * committed), a majority has confirmed a round of heartbeats that began after the read arrived, and all up to `readIndex` is applied.
 */
const read = (state: RaftState, from: NodeId, call: Call, now: number, out: RaftOutbox): void => {
  const { memory } = state
  const { breakRule, reads } = memory.config
  const noOp = breakRule === 'skip-no-op' ? 0 : memory.noOpIndex
  const readIndex = Math.max(memory.commitIndex, noOp)
  const alone = breakRule === 'skip-read-round' || memory.peers.length === 0
  if (memory.lastApplied >= readIndex && (alone || (reads === 'lease' && holdsLease(state, now)))) {
    answerRead(state, out, from, call)
    return
  }
  memory.pendingReads.push({ call, to: from, round: memory.round + 1, readIndex })
  advanceReads(state, now, out)
}

/**
 * True while no other server can be elected, if clocks keep to the bound (dissertation, section 6.4.1). The lease lasts for the shortest
 * election timeout and begins when the confirmed heartbeat was sent.
 */
const holdsLease = ({ memory }: RaftState, now: number): boolean =>
  now < reachedByMajority(memory, now, 'ackedSentUs') + Math.floor(minElectionUs(memory.config) / clockDriftBound)

const answerRead = ({ memory }: RaftState, out: RaftOutbox, to: NodeId, call: Call): void =>
  answerCall(memory.self, out, to, call, { outcome: 'ok', output: readValue(memory.machine, call.key) })

/** Answers the reads whose round is confirmed, and begins the next round for those that came meanwhile: one round at a time. */
export const advanceReads = (state: RaftState, now: number, out: RaftOutbox): void => {
  const { memory } = state
  if (memory.pendingReads.length === 0) return
  const confirmed = reachedByMajority(memory, memory.round, 'ackedRound')
  const isReady = ({ round, readIndex }: PendingRead): boolean => round <= confirmed && memory.lastApplied >= readIndex
  for (const { to, call } of memory.pendingReads.filter(isReady)) answerRead(state, out, to, call)
  memory.pendingReads = memory.pendingReads.filter(pending => !isReady(pending))
  if (confirmed < memory.round || !memory.pendingReads.some(({ round }) => round > memory.round)) return
  memory.round += 1
  broadcast(state, now, out)
}

/** A leader that steps down turns its waiting reads away, which is safe: reads change nothing. */
export const turnReadsAway = ({ memory }: RaftState, out: RaftOutbox): void => {
  const reads = memory.pendingReads
  memory.pendingReads = []
  for (const { to, call } of reads) referToLeader(memory, memory.leaderId, to, call, out)
}

/** A new leader carries out the calls that waited at it. */
export const performWaitingCalls = (state: RaftState, now: number, out: RaftOutbox): void => {
  for (const { from, call } of takeUnsentCalls(state.memory)) receiveCall(state, from, call, now, out)
}

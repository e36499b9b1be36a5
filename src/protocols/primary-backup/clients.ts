import type { NodeId } from '../../kernel/ids.ts'
import { copyJson } from '../../kernel/json.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Call } from '../shared/call.ts'
import { redirectOrForward } from '../shared/forwarding.ts'
import { commandOf, findCachedResult } from '../shared/kv-machine.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import { appendAndApply, readLocalValue } from './log.ts'
import {
  advancePrimaryCommit,
  armAsyncFallbackTimer,
  cancelAsyncFallbackTimer,
  replicateToBackups,
  stopServingIfIsolated,
} from './primary.ts'
import { isServingPrimary, type PrimaryBackupOutbox, type PrimaryBackupState } from './state.ts'

/**
 * Handles a call from a client, or one that a backup forwarded. Only a serving primary executes it. Any other node
 * redirects or forwards it, except for a read with the option `reads: local`.
 */
export const receivePrimaryBackupCall = (
  state: PrimaryBackupState,
  from: NodeId,
  call: Call,
  now: number,
  out: PrimaryBackupOutbox,
): void => {
  const { memory } = state
  stopServingIfIsolated(state, now, out)
  const isPrimary = isServingPrimary(state)
  if (isRead(call) && (isPrimary || memory.config.reads === 'local')) {
    // At the primary, `readSees` decides whether a read sees uncommitted writes. At any other node it always does.
    const output = readLocalValue(state, call.key, isPrimary ? memory.config.readSees : 'applied')
    replyToCall(memory.self, out, from, call, { outcome: 'ok', output })
  } else if (isPrimary) handleWrite(state, from, call, out)
  else redirectOrForward(memory, memory.primary, from, call, out)
}

const handleWrite = (state: PrimaryBackupState, from: NodeId, call: Call, out: PrimaryBackupOutbox): void => {
  const { disk, memory } = state
  const { op, attempt } = call
  const cached = findCachedResult(disk.machine, call.session)
  if (cached?.is === 'expired') return
  if (cached === undefined) {
    const output = appendAndApply(state, disk.epoch, commandOf(call), out)
    memory.pendingWrites.push({ index: disk.lastLogIndex, from, op, attempt, output })
  } else {
    // A retry of an executed command waits, like the first attempt, until the entry of that first attempt is committed.
    // An entry that has left the log is committed already, so index 0 lets the reply go at once.
    const index = disk.log.findLast(({ command }) => command.op === op)?.index ?? 0
    memory.pendingWrites.push({ index, from, op, attempt, output: copyJson(cached.output) })
  }
  armAsyncFallbackTimer(state, out)
  replyToCommittedWrites(state, out)
  replicateToBackups(state, out)
}

/**
 * On a serving primary, advances the commit index and replies to the clients whose writes are now committed. In
 * semi-synchronous mode, such progress also restarts the `fallbackMs` timeout for the backups' acknowledgements.
 */
export const replyToCommittedWrites = (state: PrimaryBackupState, out: PrimaryBackupOutbox): void => {
  const { disk, memory } = state
  if (!isServingPrimary(state)) return
  advancePrimaryCommit(state)
  const ready = memory.pendingWrites.filter(({ index }) => index <= disk.commitIndex)
  if (ready.length === 0) return
  memory.pendingWrites = memory.pendingWrites.filter(({ index }) => index > disk.commitIndex)
  for (const write of ready) replyToCall(memory.self, out, write.from, write, { outcome: 'ok', output: write.output })
  cancelAsyncFallbackTimer(state, out)
  armAsyncFallbackTimer(state, out)
}

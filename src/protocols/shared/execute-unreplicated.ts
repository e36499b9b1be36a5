import type { Json } from '../../kernel/json.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import { NOTES } from '../../kernel/trace-texts.ts'
import type { Call } from './call.ts'
import { executeCommand, type KvMachineState } from './kv-machine.ts'

/** The on-disk state of a server without replicas: its values, and how many writes it has applied. */
export type UnreplicatedStore = { applied: number; values: KvMachineState['values'] }

/**
 * Executes a command immediately on a server without replicas, and returns its output. It does not check for duplicates
 * or sync the disk. Each write is reported in an `applied` note.
 */
export const executeUnreplicated = (
  store: UnreplicatedStore,
  { op, kind, key, input }: Pick<Call, 'op' | 'kind' | 'key' | 'input'>,
  out: Pick<Outbox<never, never>, 'note'>,
): Json => {
  if (!isRead({ kind })) store.applied += 1
  const index = store.applied
  const machine: KvMachineState = { values: store.values, sessions: {} }
  return executeCommand(
    machine,
    { op, kind, key, input, session: null },
    { term: 0, index },
    (writtenKey, writeOp, over) => out.note(NOTES.applied, { key: writtenKey, op: writeOp, over, index }),
  )
}

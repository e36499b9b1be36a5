import type { NodeId, RequestId } from '../../kernel/ids.ts'
import { canonicalJson, copyJson, isSameJson, type Json } from '../../kernel/json.ts'
import type { Call } from './call.ts'

/**
 * The state machine that a replicated log drives: registers by key, and the table of client sessions that keeps a retried command
 * from taking effect twice (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.3). It is deterministic: equal logs
 * give equal states and equal answers on every server.
 *
 * Keys hold null until they are written. `write` and `put` set and answer null; `cas` answers ok with true when it swapped and false when
 * the value was another; `append` adds text (answers null); `add` adds a number (null: 1) to a counter, or anything else to a set kept as a
 * list in order of arrival (answers null); `txn` answers its list with the values read filled in.
 */
export type MachineState = {
  values: { [key: string]: StoredValue }
  sessions: { [client: string]: Session }
}

/** A value with the log position and the operation that wrote it. Replaced as a whole, never changed. */
export type StoredValue = {
  readonly value: Json
  readonly op: RequestId
  readonly term: number
  readonly index: number
}

/**
 * The last responses to one client. A client may have several operations open, so more than one is kept. Responses up to `through` are
 * forgotten, and a command so late is neither carried out nor answered.
 */
export type Session = { through: number; responses: Response[] }
type Response = { readonly seq: number; readonly output: Json }

/** How many responses a session keeps: the most operations that one client may have open at once. */
export const sessionWindow = 16

/** What a client asked for, as a log carries it. `session` is null where the client uses no idempotency keys. */
export type Command = Pick<Call, 'op' | 'kind' | 'key' | 'input' | 'session'>

export const commandOf = ({ op, kind, key, input, session }: Call): Command => ({ op, kind, key, input, session })

/** Told of every write to a key: which operation wrote on top of which (null: the initial value). */
export type Applied = (key: string, op: RequestId, over: RequestId | null) => void

/** What applying a command gave. `repeated`: the session table had the answer, and nothing was carried out. `expired`: see `Session`. */
export type ApplyResult = { readonly is: 'executed' | 'repeated'; readonly output: Json } | { readonly is: 'expired' }

// Clients name keys and themselves: `constructor` is a name like any other, so only own members count.
const storedAt = (machine: MachineState, key: string): StoredValue | undefined =>
  Object.hasOwn(machine.values, key) ? machine.values[key] : undefined

const sessionOf = (machine: MachineState, client: NodeId): Session | undefined =>
  Object.hasOwn(machine.sessions, client) ? machine.sessions[client] : undefined

export const readValue = (machine: MachineState, key: string): Json => storedAt(machine, key)?.value ?? null

/** What the session table knows of a command: its answer, that it is too old to tell, or nothing (undefined). */
export const answered = (machine: MachineState, session: Command['session']): ApplyResult | undefined => {
  if (session === null) return undefined
  const known = sessionOf(machine, session.client)
  if (known === undefined) return undefined
  if (session.seq <= known.through) return { is: 'expired' }
  for (let i = known.responses.length - 1; i >= 0; i -= 1) {
    const response = known.responses[i] as Response
    if (response.seq === session.seq) return { is: 'repeated', output: response.output }
  }
  return undefined
}

/** Puts the answer to an operation into the session table, which keeps the last `kept` of each client. */
export const remember = (
  machine: MachineState,
  { client, seq }: { client: NodeId; seq: number },
  output: Json,
  kept = sessionWindow,
): void => {
  let session = sessionOf(machine, client)
  if (session === undefined) {
    machine.sessions[client] = { through: 0, responses: [] }
    session = machine.sessions[client] as Session
  }
  session.responses.push({ seq, output })
  while (session.responses.length > kept) {
    const dropped = session.responses.shift() as Response
    session.through = Math.max(session.through, dropped.seq)
  }
}

const text = (value: Json): string => (typeof value === 'string' ? value : value === null ? '' : canonicalJson(value))

/** The value after `add`: a number counts up, anything else joins a set. */
const added = (old: Json, input: Json): Json => {
  const amount = input ?? 1
  if (typeof amount === 'number' && !Array.isArray(old)) return (typeof old === 'number' ? old : 0) + amount
  const set: readonly Json[] = Array.isArray(old) ? old : []
  const text = canonicalJson(input)
  return set.some(member => canonicalJson(member) === text) ? copyJson(old) : copyJson([...set, input])
}

/** Carries a command out, whatever was carried out before, and gives its answer. */
export const execute = (
  machine: MachineState,
  command: Command,
  place: { term: number; index: number },
  applied: Applied,
): Json => {
  const set = (key: string, value: Json): void => {
    const over = storedAt(machine, key)?.op ?? null
    machine.values[key] = { value, op: command.op, term: place.term, index: place.index }
    applied(key, command.op, over)
  }
  const { kind, key, input } = command
  switch (kind) {
    case 'write':
    case 'put':
      set(key, copyJson(input))
      return null
    case 'cas': {
      const { from, to } = input as { from: Json; to: Json }
      const swaps = isSameJson(readValue(machine, key), from)
      if (swaps) set(key, copyJson(to))
      return swaps
    }
    case 'append': {
      const old = readValue(machine, key)
      set(key, text(old) + text(input))
      return null
    }
    case 'add':
      set(key, added(readValue(machine, key), input))
      return null
    case 'txn':
      return (input as { f: 'r' | 'w' | 'add'; key: string; value?: Json }[]).map(step => {
        const from = copyJson(readValue(machine, step.key))
        if (step.f === 'r') return { f: 'r', key: step.key, value: from }
        if (step.f === 'add') {
          const value = added(from, step.value ?? null)
          set(step.key, value)
          return { f: 'add', key: step.key, from, value }
        }
        set(step.key, copyJson(step.value ?? null))
        return { f: 'w', key: step.key, value: step.value ?? null }
      })
    case 'read':
    case 'get':
      return copyJson(readValue(machine, key))
  }
}

/** Applies a command once: where its session has it already, gives the first answer again. */
export const applyCommand = (
  machine: MachineState,
  command: Command,
  place: { term: number; index: number },
  applied: Applied,
): ApplyResult => {
  const before = answered(machine, command.session)
  if (before !== undefined) return before
  const output = execute(machine, command, place, applied)
  if (command.session !== null) remember(machine, command.session, output)
  return { is: 'executed', output }
}

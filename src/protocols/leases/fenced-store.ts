/**
 * A store that is protected by a lock from a separate lock service, and knows nothing about leases itself. It can
 * record the highest fencing token seen for each key and reject requests with a lower one. So a holder whose lease has
 * expired can do no harm, however late it or its message is, and whatever its clock says (Burrows, "The Chubby Lock
 * Service", OSDI 2006, section 2.4, sequencers).
 *
 * `fence: writes` checks the tokens of writes only. That is not enough for a read-modify-write: between the new
 * holder's read and its write, a late write from the old holder still carries the highest token written so far. So
 * `fence: all` also checks and records the token of every read that carries one.
 *
 * Writes are deduplicated by operation id: the store acknowledges a duplicate without executing it again.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import type { NodeView, ReplicaValue } from '../../kernel/view.ts'
import { type ConfigOf, defineOptions, enumOption } from '../options.ts'
import { describeLeaseMessage, type LeaseMessage } from './messages.ts'

export const fencedStoreOptions = defineOptions({
  fence: enumOption(['off', 'writes', 'all'], {
    doc: 'Which requests the store refuses when it has seen a higher fencing token: none, writes, or all that carry a token, including reads.',
  }),
})

type FencedStoreConfig = ConfigOf<typeof fencedStoreOptions>

type StoredValue = { readonly value: Json; readonly op: RequestId; readonly version: number }

export type FencedStoreDisk = {
  values: { [key: string]: StoredValue }
  highestTokens: { [key: string]: number }
  recentWrites: RequestId[]
  refusedCount: number
}
export type FencedStoreMemory = { readonly self: NodeId; config: FencedStoreConfig }
type FencedStoreState = ProtocolState<FencedStoreDisk, FencedStoreMemory>
type Out = Outbox<LeaseMessage, never>
type Get = Extract<LeaseMessage, { t: 'get' }>
type Put = Extract<LeaseMessage, { t: 'put' }>

/** How many of its latest writes, across all keys, the store remembers in order to recognise duplicates. */
const DEDUP_WINDOW_WRITES = 64

/** False if the store has seen a higher token for the key. Records the token if it is the highest so far. */
const admitToken = ({ disk }: FencedStoreState, { key, op }: Get | Put, token: number, out: Out): boolean => {
  const fence = lookup(disk.highestTokens, key) ?? 0
  if (token < fence) {
    disk.refusedCount += 1
    out.sync()
    out.note('fenced off', { op, token, fence })
    return false
  }
  if (token > fence) {
    disk.highestTokens[key] = token
    out.sync()
  }
  return true
}

const refuse = ({ disk }: FencedStoreState, from: NodeId, { key, op, n }: Get | Put, out: Out): void =>
  out.send(from, { t: 'refused', op, n, fence: lookup(disk.highestTokens, key) ?? 0 })

const get = (state: FencedStoreState, from: NodeId, m: Get, out: Out): void => {
  const { key, op, n, token } = m
  if (token !== null && state.memory.config.fence === 'all' && !admitToken(state, m, token, out)) {
    refuse(state, from, m, out)
    return
  }
  const stored = lookup(state.disk.values, key)
  out.send(from, { t: 'value', op, n, value: stored?.value ?? null, from: stored?.op ?? null })
}

const put = (state: FencedStoreState, from: NodeId, m: Put, out: Out): void => {
  const { disk, memory } = state
  const { key, op, n, token, value } = m
  if (!disk.recentWrites.includes(op)) {
    if (memory.config.fence !== 'off' && !admitToken(state, m, token, out)) {
      refuse(state, from, m, out)
      return
    }
    const before = lookup(disk.values, key)
    const version = (before?.version ?? 0) + 1
    disk.values[key] = { value, op, version }
    disk.recentWrites = [...disk.recentWrites, op].slice(-DEDUP_WINDOW_WRITES)
    out.sync()
    // A read-modify-write builds on the write that the client read, which lets the detectors find lost updates. If
    // Alice reads A, Bob writes B, and Alice then writes C, the predecessor of C is A, which shows that B was lost.
    const predecessor = m.base === undefined ? (before?.op ?? null) : m.base
    out.note(NOTE_TEXTS.applied, { key, op, over: predecessor, index: version, by: from })
  }
  out.send(from, { t: 'stored', op, n })
}

const on = (state: FencedStoreState, event: NodeEvent<LeaseMessage, never, FencedStoreConfig>, out: Out): void => {
  switch (event.type) {
    case 'message':
      if (event.message.t === 'get') get(state, event.from, event.message, out)
      else if (event.message.t === 'put') put(state, event.from, event.message, out)
      break
    case 'configured':
      state.memory.config = event.config
      break
    case 'request':
      out.complete(event.request.id, { outcome: 'fail', reason: 'the store is asked by holders' })
      break
    case 'started':
    case 'synced':
    case 'timer':
      break
    default:
      assertNever(event)
  }
}

const view = ({ disk, memory }: FencedStoreState): NodeView => {
  const values: { [key: string]: ReplicaValue } = {}
  for (const [key, { value, op }] of Object.entries(disk.values)) values[key] = { value, op }
  const { fence } = memory.config
  const highest = Object.values(disk.highestTokens).reduce((max, token) => Math.max(max, token), 0)
  const facts = fence === 'off' ? [] : [numberFact('fence', highest), numberFact('refused', disk.refusedCount)]
  return { role: 'storage', values, facts }
}

export const fencedStore: Protocol<FencedStoreDisk, FencedStoreMemory, LeaseMessage, never, FencedStoreConfig> = {
  name: 'fenced-store',
  revision: 1,
  boot: (self, _peers, disk, config) => ({
    disk: disk ?? { values: {}, highestTokens: {}, recentWrites: [], refusedCount: 0 },
    memory: { self, config },
  }),
  on,
  view,
  describe: describeLeaseMessage,
}

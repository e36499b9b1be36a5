/**
 * A client that knows a service only by name and has to discover its address. Whatever it relies on may be out of date:
 * a list in its config, a reply that it caches for its time to live (RFC 1034, section 3.6), or the last update from a
 * registry.
 *
 * So every call needs a timeout, a retry at another address (`retries`, `avoidMs`), and a check of the server's
 * identity (`verify`), because an address says nothing about who is using it now (RFC 9525).
 *
 * An attempt fails by rejection or by timeout. If no connection was ever established, the call was not sent and the
 * operation has certainly failed. Once the call has been sent, the outcome is unknown. A call whose connection is reset
 * was not executed, and is retried immediately.
 *
 * The same protocol also acts as a load balancer: it forwards incoming calls to an instance that it finds, and relays
 * the replies.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeDetails } from '../../kernel/details.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { ClientRequest } from '../../kernel/operation.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import { msToUs } from '../../kernel/time.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { ConfigOf } from '../options.ts'
import { valuesForName } from '../shared/name-value.ts'
import { identityError } from '../shared/service-identity.ts'
import { afterMs, timerSuffix } from '../shared/timer.ts'
import { acceptConnection, checkConnectionOrReset } from './instance.ts'
import { locatorOptions } from './locator-options.ts'
import { type Address, describeNamingMessage, type NamingMessage, type NamingMessageOf } from './messages.ts'

type Config = ConfigOf<typeof locatorOptions>
/**
 * A call that has not finished, also called a task. `id` is the operation's id, followed by `@` and the inbound
 * connection if it is being forwarded.
 */
type PendingCall = {
  readonly id: string
  readonly call: ClientRequest
  /** Who sent the call to this balancer, and over which connection; null for the node's own operation. */
  readonly origin: { readonly from: NodeId; readonly conn: string } | null
  attempts: number
  resets: number
  phase: 'looking up' | 'opening' | 'calling'
  conn: string | null
  /** Whether the call has ever been sent, and so may have been executed. A reset does not clear this. */
  sent: boolean
}
type Connection = { readonly address: Address; readonly nonce: number; open: boolean }
type Memory = {
  readonly self: NodeId
  config: Config
  /** The cached addresses of the service. They are valid until `untilUs` or, if that is null, until the next update. */
  cache: {
    readonly addresses: readonly Address[]
    readonly untilUs: number | null
    /** The time to live that the registry gave, for the panel that shows it running out. Only a lookup has one. */
    readonly ttlUs?: number
    /** The registry's version of a subscribed list, so that an older update is ignored; 0 for a lookup. */
    readonly version: number
    /**
     * The addresses were needed after they had expired, and new ones have been requested. Only the view uses this, to
     * stop showing them.
     */
    readonly expired?: true
  } | null
  /** The id of the last query, and whether its reply is still outstanding. */
  lastQueryId: number
  isQueryPending: boolean
  tasks: { [id: string]: PendingCall }
  connections: { [conn: string]: Connection }
  /** Connections that clients have opened to this balancer. */
  inbound: string[]
  /** Round-robin counter for choosing an address. */
  roundRobin: number
  /** For each address that has failed, until when to avoid it. */
  avoidUntilUs: { [address: string]: number }
  lastCalled: Address | ''
}
/**
 * The number of connections opened so far, which supplies each connection's id and nonce. It is on disk so that neither
 * is reused after a crash.
 */
type Disk = { opened: number }
/**
 * `attempt:<id>` is the timeout of a call's attempt, `lookup` gives up on a query so that another may be sent, and
 * `renew` renews the subscription.
 */
type Timer = `attempt:${string}` | 'lookup' | 'renew'
type Locator = ProtocolState<Disk, Memory>
type Out = Outbox<NamingMessage, Timer>

/** A call is abandoned after more resets than this. */
const MAX_RESETS = 3
const SUBSCRIPTION_RENEWAL_MS = 10_000

// Service discovery.

/** The addresses that are valid now; undefined if they have to be fetched from the registry first. */
const currentAddresses = ({ config, cache }: Memory, now: number): readonly Address[] | undefined => {
  if (config.discovery === 'fixed') return config.addresses
  return cache === null || (cache.untilUs !== null && cache.untilUs <= now) ? undefined : cache.addresses
}

/**
 * Queries the registry, unless a query is outstanding. A query is given up after half an attempt's timeout, so that the
 * next attempt can send another.
 */
const lookUp = (memory: Memory, out: Out): void => {
  const { discovery, directory, name, timeoutMs } = memory.config
  if (memory.isQueryPending || discovery !== 'lookup') return
  memory.isQueryPending = true
  memory.lastQueryId += 1
  if (directory !== '') out.send(directory, { t: 'query', id: memory.lastQueryId, name })
  out.setTimer('lookup', afterMs(timeoutMs / 2))
}

const subscribe = ({ config }: Memory, out: Out): void => {
  const { discovery, directory, name } = config
  if (discovery !== 'subscription' || directory === '') return
  out.send(directory, { t: 'watch', name })
  out.setTimer('renew', afterMs(SUBSCRIPTION_RENEWAL_MS))
}

/** Emits a note if the new list lacks an address that was cached. */
const noteRemovedAddress = ({ config, cache }: Memory, addresses: readonly Address[], out: Out): void => {
  if (cache?.addresses.some(address => !addresses.includes(address)))
    out.note('hears', { name: config.name, addresses: [...addresses] })
}

const receiveRecords = (state: Locator, records: NamingMessageOf<'records'>, now: number, out: Out): void => {
  const { memory } = state
  const { id, addresses, ttlMs } = records
  if (!memory.isQueryPending || id !== memory.lastQueryId) return
  memory.isQueryPending = false
  out.cancelTimer('lookup')
  const untilUs = now + Math.max(1, msToUs(ttlMs))
  noteRemovedAddress(memory, addresses, out)
  memory.cache = { addresses, untilUs, ttlUs: untilUs - now, version: 0 }
  resumeTasks(state, now, out)
}

const receiveUpdate = (state: Locator, update: NamingMessageOf<'update'>, now: number, out: Out): void => {
  const { memory } = state
  const { addresses, version } = update
  if (memory.config.discovery !== 'subscription' || version < (memory.cache?.version ?? 0)) return
  noteRemovedAddress(memory, addresses, out)
  memory.cache = { addresses, untilUs: null, version }
  resumeTasks(state, now, out)
}

/** Resumes the calls that were waiting for the service's addresses. */
const resumeTasks = (state: Locator, now: number, out: Out): void => {
  for (const task of Object.values(state.memory.tasks)) if (task.phase === 'looking up') route(state, task, now, out)
}

// Calls.

const startCall = (state: Locator, call: ClientRequest, origin: PendingCall['origin'], now: number, out: Out): void => {
  const { tasks, config } = state.memory
  const id = origin === null ? call.id : `${call.id}@${origin.conn}`
  tasks[id] = { id, call, origin, attempts: 1, resets: 0, phase: 'looking up', conn: null, sent: false }
  out.setTimer(`attempt:${id}`, afterMs(config.timeoutMs))
  route(state, tasks[id], now, out)
}

/**
 * Connects to a known address, or waits for the addresses if none are valid. It gives up if the service has no address.
 */
const route = (state: Locator, task: PendingCall, now: number, out: Out): void => {
  const { memory } = state
  const addresses = currentAddresses(memory, now)
  if (addresses === undefined) {
    task.phase = 'looking up'
    if (memory.cache !== null) memory.cache = { ...memory.cache, expired: true }
    lookUp(memory, out)
  } else if (addresses.length === 0) giveUp(memory, task, `${memory.config.name} has no address`, out)
  else openConnection(state, task, nextAddress(memory, addresses, now), out)
}

/** The next address in round-robin order, skipping those that are being avoided unless all are. */
const nextAddress = (memory: Memory, addresses: readonly Address[], now: number): Address => {
  const healthy = addresses.filter(address => (lookup(memory.avoidUntilUs, address) ?? 0) <= now)
  const candidates = healthy.length > 0 ? healthy : addresses
  memory.roundRobin += 1
  return candidates[memory.roundRobin % candidates.length] as Address
}

const openConnection = ({ disk, memory }: Locator, task: PendingCall, address: Address, out: Out): void => {
  const nonce = ++disk.opened
  out.sync()
  const conn = `${memory.self}/${nonce}`
  memory.connections[conn] = { address, nonce, open: false }
  task.phase = 'opening'
  task.conn = conn
  memory.lastCalled = address
  out.send(address, { t: 'open', conn, op: task.call.id, name: memory.config.name, nonce })
}

/**
 * A server has accepted the connection. Checks its proof before sending the call. Without `verify`, any service's valid
 * proof is accepted.
 */
const receiveOpened = (state: Locator, { conn, proof }: NamingMessageOf<'opened'>, now: number, out: Out): void => {
  const { connections, tasks, config } = state.memory
  const connection = connections[conn]
  const task = Object.values(tasks).find(candidate => candidate.conn === conn)
  if (connection === undefined || connection.open || task === undefined) return
  const { address, nonce } = connection
  const { name, trust, verify } = config
  const trusted = valuesForName(trust, name)
  const keys = trusted.length > 0 ? trusted : [name]
  const proofError = identityError(proof, { name, nonce, keys: verify ? keys : null }, out)
  if (proofError === null) {
    connection.open = true
    sendCall(state.memory, task, conn, out)
  } else {
    out.note('turned away from', { address, reason: proofError })
    retryOrGiveUp(state, task, proofError, now, out)
  }
}

const sendCall = (memory: Memory, task: PendingCall, conn: string, out: Out): void => {
  const connection = memory.connections[conn]
  if (connection === undefined) return
  task.phase = 'calling'
  task.conn = conn
  task.sent = true
  memory.lastCalled = connection.address
  out.send(connection.address, { t: 'use', conn, call: task.call })
}

const receiveResult = (memory: Memory, { conn, op, result }: NamingMessageOf<'used'>, out: Out): void => {
  const task = Object.values(memory.tasks).find(candidate => candidate.call.id === op && candidate.conn === conn)
  if (task === undefined) {
    out.note('late answer', { op })
    return
  }
  finish(memory, task, result, out)
  delete memory.connections[conn]
}

/** The server does not know the connection, so it has not executed the call that was sent over it. */
const receiveReset = (state: Locator, { conn }: NamingMessageOf<'reset'>, now: number, out: Out): void => {
  const { memory } = state
  delete memory.connections[conn]
  for (const task of Object.values(memory.tasks)) {
    if (task.conn !== conn) continue
    task.conn = null
    task.resets += 1
    if (task.resets > MAX_RESETS) giveUp(memory, task, 'reset again and again', out)
    else route(state, task, now, out)
  }
}

/** Handles a failed attempt: avoids its address for `avoidMs`, and retries or gives up. */
const retryOrGiveUp = (state: Locator, task: PendingCall, reason: string, now: number, out: Out): void => {
  const { connections, avoidUntilUs, config } = state.memory
  const failed = task.conn === null ? undefined : connections[task.conn]
  if (failed !== undefined) {
    avoidUntilUs[failed.address] = now + msToUs(config.avoidMs)
    delete connections[task.conn as string]
  }
  task.conn = null
  if (task.attempts > config.retries) {
    giveUp(state.memory, task, reason, out)
    return
  }
  task.attempts += 1
  out.note('tries another', { op: task.call.id })
  out.setTimer(`attempt:${task.id}`, afterMs(config.timeoutMs))
  route(state, task, now, out)
}

/** If the call was never sent it has certainly failed; otherwise its outcome is unknown. */
const giveUp = (memory: Memory, task: PendingCall, reason: string, out: Out): void =>
  finish(memory, task, { outcome: task.sent ? 'unknown' : 'fail', reason }, out)

const finish = (
  { tasks, connections, lastCalled }: Memory,
  task: PendingCall,
  result: NamingMessageOf<'used'>['result'],
  out: Out,
): void => {
  const { id, call, origin, conn } = task
  delete tasks[id]
  out.cancelTimer(`attempt:${id}`)
  const servedBy = ((conn === null ? undefined : connections[conn]?.address) ?? lastCalled) as NodeId
  if (origin !== null) out.send(origin.from, { t: 'used', conn: origin.conn, op: call.id, result })
  else out.complete(call.id, result.outcome === 'unknown' ? result : { ...result, servedBy })
}

const receive = (state: Locator, from: NodeId, m: NamingMessage, now: number, out: Out): void => {
  const { memory } = state
  switch (m.t) {
    case 'records':
      receiveRecords(state, m, now, out)
      break
    case 'update':
      receiveUpdate(state, m, now, out)
      break
    case 'opened':
      receiveOpened(state, m, now, out)
      break
    case 'used':
      receiveResult(memory, m, out)
      break
    case 'reset':
      receiveReset(state, m, now, out)
      break
    case 'open':
      acceptConnection(memory.inbound, memory.config.name, from, m, out)
      break
    case 'use':
      if (checkConnectionOrReset(memory.inbound, from, m, out))
        startCall(state, m.call, { from, conn: m.conn }, now, out)
      break
    default:
      break
  }
}

const onTimer = (state: Locator, timer: Timer, now: number, out: Out): void => {
  const { memory } = state
  if (timer === 'renew') subscribe(memory, out)
  else if (timer === 'lookup') memory.isQueryPending = false
  else {
    const task = memory.tasks[timerSuffix(timer)]
    const reasons = { 'looking up': 'the name was not resolved', opening: 'nobody answers there', calling: 'no answer' }
    if (task !== undefined) retryOrGiveUp(state, task, reasons[task.phase], now, out)
  }
}

const configure = (state: Locator, config: Config, now: number, out: Out): void => {
  const { memory } = state
  const before = memory.config
  memory.config = config
  const { discovery, directory } = config
  if (before.discovery === discovery && before.directory === directory) return
  memory.cache = null
  memory.isQueryPending = false
  out.cancelTimer('renew')
  subscribe(memory, out)
  resumeTasks(state, now, out)
}

const on = (state: Locator, event: NodeEvent<NamingMessage, Timer, Partial<Config>>, out: Out): void => {
  switch (event.type) {
    case 'started':
      subscribe(state.memory, out)
      break
    case 'request':
      startCall(state, event.request, null, event.now, out)
      break
    case 'message':
      receive(state, event.from, event.message, event.now, out)
      break
    case 'timer':
      onTimer(state, event.timer, event.now, out)
      break
    case 'configured':
      configure(state, locatorOptions.withDefaults(event.config), event.now, out)
      break
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const describeKnownAddresses = ({ config, cache }: Memory): string => {
  if (config.discovery === 'fixed') return config.addresses.join(' ')
  if (cache === null || cache.expired) return 'nothing yet'
  return cache.addresses.join(' ') || 'none'
}

const view = ({ memory }: Locator): NodeView => {
  const established = Object.values(memory.connections).find(({ open }) => open)
  const untilUs = memory.cache?.untilUs ?? null
  return {
    role: 'client',
    values: {},
    facts: [
      { label: 'knows', value: describeKnownAddresses(memory) },
      ...(untilUs === null ? [] : [numberFact('until', Math.round(untilUs / 1e6), ' s')]),
      ...(established === undefined ? [] : [{ label: 'connected', value: established.address }]),
      ...(memory.lastCalled === '' ? [] : [{ label: 'calls', value: memory.lastCalled }]),
    ],
  }
}

const details = ({ memory: { config, cache } }: Locator): NodeDetails => {
  if (cache?.ttlUs === undefined) return { expiring: [] }
  const { addresses, ttlUs, untilUs } = cache
  return { expiring: [{ name: config.name, value: addresses.join(' ') || 'empty', ttlUs, untilUs }] }
}

/** A client that finds a service by name and calls it. It also acts as a load balancer. */
export const locator: Protocol<Disk, Memory, NamingMessage, Timer, Partial<Config>> = {
  name: 'locator',
  revision: 2,
  noteSentences: { hears: '{node} hears that {name} is at {addresses}' },
  boot: (self, _peers, disk, config) => ({
    disk: disk ?? { opened: 0 },
    memory: {
      self,
      config: locatorOptions.withDefaults(config),
      cache: null,
      lastQueryId: 0,
      isQueryPending: false,
      tasks: {},
      connections: {},
      inbound: [],
      roundRobin: 0,
      avoidUntilUs: {},
      lastCalled: '',
    },
  }),
  on,
  view,
  details,
  describe: describeNamingMessage,
}

/**
 * A client of an API (`api.ts`) whose one operation is to fetch a page of many items. It fetches them in a loop, and
 * each technique that makes a loop of remote calls bearable is an option:
 *
 * - `itemsPerCall`: several items in one call (batching; Fowler, "Patterns of Enterprise Application Architecture",
 *   2002: Remote Facade).
 * - `callsInFlight`: calls that do not wait for one another (pipelining). If the items are `chained`, so that each
 *   names the next, neither technique helps, because the next call needs the last reply. `coarse` lets the server
 *   follow the chain, in one call.
 * - `cacheMs`: a page may be reused for this long without a request (RFC 9111's freshness lifetime), so later writes
 *   are not seen. `conditional` requests a cached page only if it has changed (RFC 9110, section 13.1.2), and `delta`
 *   accepts just the difference (RFC 3229).
 *
 * Parsing a reply takes time on the client's single CPU (`ApiReply.readNs`), and the client requests the next items
 * meanwhile. A page is done when its last reply has been parsed. The client has no timeout of its own; only the lab's
 * deadline ends the wait.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import { decimalFact, numberFact } from '../../kernel/facts.ts'
import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { type ClientRequest, isRead } from '../../kernel/operation.ts'
import type { NodeEvent, Outbox, Protocol, ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import {
  booleanOption,
  type ConfigOf,
  defineOptions,
  enumOption,
  nodeListOption,
  numberOption,
  textListOption,
} from '../options.ts'
import { afterUs, timerSuffix } from '../shared/timer.ts'
import { type ApiMessage, type ApiReply, type ApiRequest, describeApiMessage } from './messages.ts'

export const apiClientOptions = defineOptions({
  servers: nodeListOption({ doc: 'The servers that it may call; it uses the first.' }),
  atHand: booleanOption({ default: false, doc: 'It keeps all data in local memory and makes no calls.' }),
  items: numberOption({ integer: true, min: 1, default: 1, doc: 'How many items a page has.' }),
  itemsPerCall: numberOption({
    integer: true,
    min: 0,
    default: 1,
    doc: 'How many items it asks for in one call; 0 for all.',
  }),
  callsInFlight: numberOption({ integer: true, min: 1, default: 1, doc: 'How many calls may be in flight at once.' }),
  chained: booleanOption({
    default: false,
    doc: 'Each item names the next, so it can only ask for one after the other.',
  }),
  coarse: booleanOption({ default: false, doc: 'It makes one call per page, and the server collects the items.' }),
  fields: textListOption({ doc: 'The fields that it asks for; empty for all.' }),
  format: enumOption(['json', 'binary'], { doc: 'How answers are encoded.' }),
  gzip: booleanOption({ default: false, doc: 'It asks for compressed answers.' }),
  cacheMs: numberOption({
    min: 0,
    default: 0,
    doc: 'How long it reuses a cached page without a request; 0 for no cache.',
  }),
  conditional: booleanOption({ default: false, doc: 'For a cached page, it asks only whether the page has changed.' }),
  delta: booleanOption({ default: false, doc: 'For a cached page, it asks only for the changes.' }),
  connection: enumOption(['kept', 'new'], {
    doc: 'Whether it keeps a connection open, or opens a new one for every page, which takes two round trips.',
  }),
  headBytes: numberOption({ integer: true, min: 0, default: 500, doc: "The size of a request's headers, in bytes." }),
  many: booleanOption({
    default: false,
    doc: 'It represents many clients: each response is parsed on its own processor.',
  }),
})

type ApiClientConfig = ConfigOf<typeof apiClientOptions>

/** Opening a connection takes two round trips: the TCP handshake and the TLS 1.3 handshake. */
const HANDSHAKE_ROUND_TRIPS = 2

/** The CPU time for processing one item that is already in memory. */
const LOCAL_ITEM_NS = 100

/** An operation in progress: a page that is being fetched, or a write. */
type Page = {
  readonly kind: 'read' | 'write'
  readonly key: string
  readonly input: Json
  /** How many items must be requested from the server: 0 if the page is available locally, and 1 for a write. */
  readonly needed: number
  // 'opening' a connection, 'asking' for items, or 'reading': all replies are in, and the CPU is still at work.
  phase: 'opening' | 'asking' | 'reading'
  // The index of the next item to request.
  next: number
  received: number
  calls: number
  inFlight: number
  value: Json
  version: number
  /** The version made by this client's latest write during the fetch, or 0. An older page must not be cached. */
  minVersion: number
  servedBy: NodeId | null
}
type CachedPage = { value: Json; version: number; atUs: number }

type ApiClientMemory = {
  config: ApiClientConfig
  open: { [op: string]: Page }
  cache: { [key: string]: CachedPage }
  cpuNs: number
  calls: number
  // How many pages were served from the cache without a request.
  hits: number
  /** Until when the CPU is busy parsing replies, in nanoseconds of the node's clock. */
  readsUntilNs: number
}
/** Fires when the CPU has finished with the operation whose id follows the colon, even if that is a write. */
type ApiClientTimer = `read:${string}`
type ApiClientState = ProtocolState<null, ApiClientMemory>
type Out = Outbox<ApiMessage, ApiClientTimer>

/**
 * Keeps the CPU busy for `ns` nanoseconds after its current work; `now` is in microseconds. With the option `many`, the
 * work starts at once, because each of the many clients has its own CPU.
 */
const spendCpu = (memory: ApiClientMemory, ns: number, now: number): void => {
  memory.cpuNs += ns
  memory.readsUntilNs = (memory.config.many ? now * 1000 : Math.max(memory.readsUntilNs, now * 1000)) + ns
}

/** Spends the last CPU time on a page, and sets a timer to finish the page afterwards. */
const scheduleFinish = (memory: ApiClientMemory, op: string, ns: number, now: number, out: Out): void => {
  spendCpu(memory, ns, now)
  out.setTimer(`read:${op}`, afterUs(Math.max(0, Math.ceil(memory.readsUntilNs / 1000) - now)))
}

/** After its own write, the client must not reuse an older version of the page (RFC 9111, section 4.4). */
const invalidate = ({ cache, open }: ApiClientMemory, key: string, version: number): void => {
  delete cache[key]
  for (const page of Object.values(open)) if (page.key === key) page.minVersion = Math.max(page.minVersion, version)
}

const finish = (memory: ApiClientMemory, op: string, now: number, out: Out): void => {
  const page = memory.open[op]
  if (page === undefined) return
  delete memory.open[op]
  const { kind, key, value, version, servedBy } = page
  const usesCache = memory.config.cacheMs > 0 || memory.config.conditional || memory.config.delta
  if (kind === 'write') invalidate(memory, key, version)
  // Serving a page from the cache does not renew its freshness.
  else if (usesCache && page.calls > 0 && version >= page.minVersion) memory.cache[key] = { value, version, atUs: now }
  const output = kind === 'read' ? value : null
  out.complete(op as RequestId, { outcome: 'ok', output, ...(servedBy === null ? {} : { servedBy }) })
}

/**
 * Called when all items have arrived. What remains is to parse the last reply, which takes `parseNs`, and to process
 * any items that count as local because the options changed during the fetch.
 */
const readPage = (memory: ApiClientMemory, op: string, page: Page, parseNs: number, now: number, out: Out): void => {
  page.phase = 'reading'
  const { atHand, items } = memory.config
  const local = page.kind === 'write' ? 0 : atHand ? items : items - page.needed
  scheduleFinish(memory, op, parseNs + Math.max(0, local) * LOCAL_ITEM_NS, now, out)
}

const createRequest = (memory: ApiClientMemory, op: string, page: Page, count: number): ApiRequest => {
  const { config } = memory
  const { conditional, delta, fields, format, gzip, connection, headBytes } = config
  const cached = lookup(memory.cache, page.key)
  const have = page.kind === 'read' && (conditional || delta) && cached !== undefined ? cached.version : null
  page.calls += 1
  return {
    t: 'ask',
    id: `${op}/${page.calls}`,
    op: op as RequestId,
    kind: page.kind,
    key: page.key,
    input: page.input,
    from: page.next,
    count,
    fields: [...fields],
    format,
    gzip,
    have,
    delta: delta && have !== null,
    cold: connection === 'new',
    bytes: headBytes,
  }
}

/** Sends as many calls as may be in flight at once. */
const sendCalls = (memory: ApiClientMemory, op: string, page: Page, out: Out): void => {
  const { chained, coarse, itemsPerCall, callsInFlight, servers } = memory.config
  const to = servers[0]
  if (to === undefined) return
  const batchSize = coarse || itemsPerCall === 0 ? page.needed : itemsPerCall
  const [size, window] = chained && !coarse ? [1, 1] : [batchSize, callsInFlight]
  page.phase = 'asking'
  while (page.inFlight < window && page.next < page.needed) {
    const count = Math.min(size, page.needed - page.next)
    const request = createRequest(memory, op, page, count)
    page.next += count
    page.inFlight += 1
    memory.calls += 1
    out.send(to, request)
  }
}

const sendHello = (op: string, n: number, { config }: ApiClientMemory, out: Out): void => {
  const to = config.servers[0]
  if (to !== undefined) out.send(to, { t: 'hello', op: op as RequestId, n })
}

const startFetch = (memory: ApiClientMemory, op: string, page: Page, out: Out): void => {
  if (memory.config.connection === 'new') sendHello(op, 1, memory, out)
  else sendCalls(memory, op, page, out)
}

const onRequest = (memory: ApiClientMemory, request: ClientRequest, now: number, out: Out): void => {
  const { id: op, key, input } = request
  const { config } = memory
  const kind = isRead(request) ? 'read' : 'write'
  if (config.servers.length === 0 && !config.atHand) {
    out.complete(op, { outcome: 'fail', reason: 'the client knows no server' })
    return
  }
  const cached = lookup(memory.cache, key)
  const isFresh = cached !== undefined && now - cached.atUs < config.cacheMs * 1000
  const isLocal = kind === 'read' && (config.atHand || isFresh)
  const page: Page = {
    kind,
    key,
    input,
    needed: kind === 'write' ? 1 : isLocal ? 0 : config.items,
    phase: 'opening',
    next: 0,
    received: 0,
    calls: 0,
    inFlight: 0,
    value: cached?.value ?? null,
    version: cached?.version ?? 0,
    minVersion: 0,
    servedBy: null,
  }
  memory.open[op] = page
  if (!isLocal) {
    startFetch(memory, op, page, out)
    return
  }
  if (isFresh) memory.hits += 1
  page.phase = 'reading'
  scheduleFinish(memory, op, config.items * LOCAL_ITEM_NS, now, out)
}

const onReply = (memory: ApiClientMemory, from: NodeId, m: ApiReply, now: number, out: Out): void => {
  const page = memory.open[m.op]
  if (page === undefined) return
  page.inFlight -= 1
  page.received += page.kind === 'write' ? 1 : m.count
  page.value = m.value
  page.version = m.version
  page.servedBy = from
  if (page.received >= page.needed) readPage(memory, m.op, page, m.readNs, now, out)
  else {
    spendCpu(memory, m.readNs, now)
    sendCalls(memory, m.op, page, out)
  }
}

const onMessage = (memory: ApiClientMemory, from: NodeId, m: ApiMessage, now: number, out: Out): void => {
  switch (m.t) {
    case 'welcome': {
      const page = memory.open[m.op]
      if (page?.phase !== 'opening') return
      if (m.n < HANDSHAKE_ROUND_TRIPS) sendHello(m.op, m.n + 1, memory, out)
      else sendCalls(memory, m.op, page, out)
      break
    }
    case 'reply':
      onReply(memory, from, m, now, out)
      break
    case 'chunk':
      out.send(from, { t: 'more', id: m.id, op: m.op })
      break
    case 'hello':
    case 'ask':
    case 'more':
      break
    default:
      assertNever(m)
  }
}

const on = (
  { memory }: ApiClientState,
  event: NodeEvent<ApiMessage, ApiClientTimer, Partial<ApiClientConfig>>,
  out: Out,
): void => {
  switch (event.type) {
    case 'request':
      onRequest(memory, event.request, event.now, out)
      break
    case 'message':
      onMessage(memory, event.from, event.message, event.now, out)
      break
    case 'timer':
      finish(memory, timerSuffix(event.timer), event.now, out)
      break
    case 'configured':
      memory.config = apiClientOptions.withDefaults(event.config)
      memory.cache = {}
      break
    case 'started':
    case 'synced':
      break
    default:
      assertNever(event)
  }
}

const view = ({ memory }: ApiClientState): NodeView => {
  const { open, calls, hits, cpuNs } = memory
  const pages = Object.values(open).filter(({ kind }) => kind === 'read')
  const first = pages[0]
  return {
    role: 'client',
    values: {},
    facts: [
      ...(first === undefined ? [] : [numberFact('items', first.received, `/${first.needed}`)]),
      numberFact('calls', calls),
      ...(hits > 0 ? [numberFact('from memory', hits)] : []),
      decimalFact('cpu', cpuNs / 1e6, cpuNs < 1e8 ? 2 : 0, ' ms'),
    ],
  }
}

/** A client that fetches pages of items from `apiServer` or `edgeCache`, in many calls or few. */
export const apiClient: Protocol<null, ApiClientMemory, ApiMessage, ApiClientTimer, Partial<ApiClientConfig>> = {
  name: 'api-client',
  revision: 2,
  boot: (_self, _peers, _disk, config) => ({
    disk: null,
    memory: {
      config: apiClientOptions.withDefaults(config),
      open: {},
      cache: {},
      cpuNs: 0,
      calls: 0,
      hits: 0,
      readsUntilNs: 0,
    },
  }),
  on,
  view,
  describe: describeApiMessage,
}

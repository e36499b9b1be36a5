import type { NodeDetails } from '../../kernel/details.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { ClientRequest } from '../../kernel/operation.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { ConfigOf } from '../options.ts'
import type { locatorOptions } from './locator-options.ts'
import type { Address, NamingMessage } from './messages.ts'

export type LocatorConfig = ConfigOf<typeof locatorOptions>
/**
 * A call that has not finished. `id` is the operation's id. For a call that this node forwards as a load balancer, `@`
 * and the id of the inbound connection are appended.
 */
export type PendingLocatorCall = {
  readonly id: string
  readonly call: ClientRequest
  /** Who sent the call to this balancer, and over which connection; null for the node's own operation. */
  readonly origin: { readonly from: NodeId; readonly conn: string } | null
  attempts: number
  connectionResets: number
  phase: 'looking up' | 'opening' | 'calling'
  conn: string | null
  /** Whether the call has ever been sent, and so may have been executed. A reset does not clear this. */
  sent: boolean
}
type Connection = { readonly address: Address; readonly nonce: number; open: boolean }
export type LocatorMemory = {
  readonly self: NodeId
  config: LocatorConfig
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
  pendingCalls: { [id: string]: PendingLocatorCall }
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
export type LocatorDisk = { opened: number }
/**
 * `attempt:<id>` is the timeout of a call's attempt, `lookup` gives up on a query so that another may be sent, and
 * `renew` renews the subscription.
 */
export type LocatorTimer = `attempt:${string}` | 'lookup' | 'renew'
export type LocatorState = ProtocolState<LocatorDisk, LocatorMemory>
export type LocatorOutbox = Outbox<NamingMessage, LocatorTimer>

const describeKnownAddresses = ({ config, cache }: LocatorMemory): string => {
  if (config.discovery === 'fixed') return config.addresses.join(' ')
  if (cache === null || cache.expired) return 'nothing yet'
  return cache.addresses.join(' ') || 'none'
}

export const locatorView = ({ memory }: LocatorState): NodeView => {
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

export const locatorDetails = ({ memory: { config, cache } }: LocatorState): NodeDetails => {
  if (cache?.ttlUs === undefined) return { expiring: [] }
  const { addresses, ttlUs, untilUs } = cache
  return { expiring: [{ name: config.name, value: addresses.join(' ') || 'empty', ttlUs, untilUs }] }
}

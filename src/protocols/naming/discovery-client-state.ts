import type { NodeDetails } from '../../kernel/details.ts'
import { numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { ClientRequest } from '../../kernel/operation.ts'
import type { Outbox, ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { ConfigOf } from '../options.ts'
import type { discoveryClientOptions } from './discovery-client-options.ts'
import type { Address, DiscoveryMessage } from './messages.ts'

export type DiscoveryClientConfig = ConfigOf<typeof discoveryClientOptions>
/**
 * Tracks one operation while a discovery client finds an instance of the service, connects, sends the request and
 * retries. A discovery client can also be deployed as a load balancer, so the operation may be another node's.
 */
export type PendingServiceOperation = {
  /**
   * Identifies this pending operation, normally by the operation's id, such as `alice#1`. A load balancer appends the
   * id of the incoming connection, as in `alice#1@alice/3`, to keep a client's retry apart from the earlier attempt.
   */
  readonly id: string
  /** What the operation asks the service to do. Every attempt sends this same content. */
  readonly call: ClientRequest
  /**
   * On a load balancer, the client and the connection to which the reply is relayed. Null for the node's own operation.
   */
  readonly origin: { readonly from: NodeId; readonly conn: string } | null
  attempts: number
  connectionResets: number
  phase: 'looking up' | 'opening' | 'calling'
  /** The id of the outgoing connection that the current attempt uses, or null if there is none. */
  conn: string | null
  /** Whether any attempt has sent the operation to a server. If one has, the operation may have been executed. */
  sent: boolean
}
type Connection = { readonly address: Address; readonly nonce: number; open: boolean }
export type DiscoveryClientMemory = {
  readonly self: NodeId
  config: DiscoveryClientConfig
  /**
   * The service's cached addresses. They are valid until `untilUs`. If `untilUs` is null, they are valid until the
   * registry pushes new ones.
   */
  cache: {
    readonly addresses: readonly Address[]
    readonly untilUs: number | null
    /** The time to live of a lookup's result, for display. Addresses from a subscription have none. */
    readonly ttlUs?: number
    /**
     * The version that the registry gave this list when it pushed it to subscribers. An update with a lower version is
     * ignored. The reply to a lookup carries no version, so it is stored as 0.
     */
    readonly version: number
    /** Set when a call finds the addresses expired, so that the card hides them until new ones arrive. */
    readonly expired?: true
  } | null
  /** The id of the latest query to the registry. `isQueryPending` says whether its reply is still outstanding. */
  lastQueryId: number
  isQueryPending: boolean
  pendingCalls: { [id: string]: PendingServiceOperation }
  connections: { [conn: string]: Connection }
  /**
   * The ids of the connections that other nodes have opened to this one, to use it as a load balancer. A load balancer
   * has to find instances of the service just as a client does, so the two share this protocol.
   */
  inbound: string[]
  roundRobinCounter: number
  /** The time until which each failed address is avoided. */
  avoidUntilUs: { [address: string]: number }
  lastCalled: Address | ''
}
export type DiscoveryClientDisk = {
  /**
   * How many connections this client has opened. Each connection's id and nonce come from this count, which is on disk
   * so that neither is reused after a crash.
   */
  opened: number
}
/**
 * `attempt:<id>` is the timeout of a call's attempt, `lookup` is the timeout of a query to the registry, and `renew`
 * renews the subscription to the service's addresses.
 */
export type DiscoveryClientTimer = `attempt:${string}` | 'lookup' | 'renew'
export type DiscoveryClientState = ProtocolState<DiscoveryClientDisk, DiscoveryClientMemory>
export type DiscoveryClientOutbox = Outbox<DiscoveryMessage, DiscoveryClientTimer>

const describeKnownAddresses = ({ config, cache }: DiscoveryClientMemory): string => {
  if (config.discovery === 'fixed') return config.addresses.join(' ')
  if (cache === null || cache.expired) return 'nothing yet'
  return cache.addresses.join(' ') || 'none'
}

/**
 * Builds a discovery client's card: the addresses that it knows and until when, the address of an open connection, and
 * the address that it last called.
 */
export const discoveryClientView = ({ memory }: DiscoveryClientState): NodeView => {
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

/**
 * Describes the result of the client's latest lookup and its time to live, for display. Only a lookup's result has a
 * time to live, so there is no entry for fixed addresses or for those from a subscription.
 */
export const discoveryClientDetails = ({ memory: { config, cache } }: DiscoveryClientState): NodeDetails => {
  if (cache?.ttlUs === undefined) return { ttlEntries: [] }
  const { addresses, ttlUs, untilUs } = cache
  return { ttlEntries: [{ name: config.name, value: addresses.join(' ') || 'empty', ttlUs, untilUs }] }
}

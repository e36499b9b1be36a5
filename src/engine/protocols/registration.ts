import type { NodeId } from '../kernel/ids.ts'
import type { Protocol } from '../kernel/protocol.ts'
import type { Circumstances, Guarantees } from './guarantees.ts'
import { type ConfigOf, type NamesNodes, type ProtocolWithOptions, withOptionDefaults } from './options.ts'
import type { Prerequisite } from './prerequisites.ts'
import type { StoreSemantics } from './store-semantics.ts'

type AnyOptions = ProtocolWithOptions['options']

type NodeOptionOf<Declared> = {
  [Name in keyof Declared]: Declared[Name] extends NamesNodes ? Name : never
}[keyof Declared]

/**
 * The protocols that understand what is sent to the nodes in an option. `stores` are all that answer a `Call`. An
 * option that only says whom to trust, watch or stand for is `not sent to`.
 */
export type Partners = readonly string[] | 'stores' | 'not sent to'

/** `authority` in a view, `suspect` notes and `decided` notes. */
export type ProtocolReport = 'authority' | 'suspicions' | 'decisions'

/** What the rest of netsplit has to know about a protocol. A decision that must not be forgotten has no default. */
export interface Registration<Options extends AnyOptions> {
  // biome-ignore lint/suspicious/noExplicitAny: the state, messages and timers are the protocol's own business
  readonly protocol: Protocol<any, any, any, any, ConfigOf<NoInfer<Options>>>
  readonly options: Options
  readonly kind: 'server' | 'client'
  /** One sentence for docs/reference/protocols.md. */
  readonly summary: string
  /** Whether every node can talk to all its peers. The map then links them before any message is sent. */
  readonly isFullMesh?: true
  /** A protocol that answers a client's `Call` is a store. Health checks come from a balancer. */
  readonly answers: 'no calls' | 'calls' | 'calls and health checks'
  /** What the protocol tells the detectors besides its writes. The sandbox offers only searches that can succeed. */
  readonly reports?: readonly ProtocolReport[]
  /** For each option that names nodes. */
  readonly partners: { readonly [Name in NodeOptionOf<Options['declared']>]: Partners }
  /** The options that do nothing by themselves. Each needs one of its prerequisites. */
  readonly prerequisites: { readonly [Name in keyof Options['declared']]?: readonly Prerequisite[] }
  /** Null if the protocol behaves like `shared/kv-machine.ts`, or only passes requests on. */
  readonly semantics: ((config: ConfigOf<Options>) => StoreSemantics) | null
  /**
   * What the protocol guarantees. For a client or a layer in between, it is what they leave of the store's guarantees.
   * With null, a lab that has this protocol promises nothing.
   */
  readonly promise:
    | ((config: ConfigOf<Options>, circumstances: Circumstances, peers: readonly NodeId[]) => Guarantees)
    | null
  /** Without this, the promise is void once a node lies, has its state corrupted or loses its disk. */
  readonly toleratesTraitors?: true
}

export interface RegisteredProtocol
  extends ProtocolWithOptions,
    Omit<Registration<AnyOptions>, 'protocol' | 'partners'> {
  readonly partners: { readonly [option: string]: Partners }
}

export const register = <Options extends AnyOptions>(registration: Registration<Options>): RegisteredProtocol => ({
  ...registration,
  protocol: withOptionDefaults(registration.protocol, registration.options),
})

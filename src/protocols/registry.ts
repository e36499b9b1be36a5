import type { Protocol } from '../kernel/protocol.ts'
import { apiServer, apiServerOptions } from './api/api.ts'
import { apiClient, apiClientOptions } from './api/api-client.ts'
import { bulkTransfer, bulkTransferOptions } from './api/bulk.ts'
import { edgeCache, edgeCacheOptions } from './api/edge.ts'
import { blockchain } from './blockchain/blockchain.ts'
import { blockchainOptions } from './blockchain/blockchain-state.ts'
import { byzantineGenerals, byzantineGeneralsOptions } from './byzantine/generals.ts'
import { causalReplica, causalReplicaOptions } from './causal/causal.ts'
import { storeClientOptions, storeClientProtocol } from './clients/client.ts'
import { timeServer, timeServerOptions } from './clocks/clock-sync.ts'
import { lastWriterWinsStore, lastWriterWinsStoreOptions } from './clocks/last-writer-wins-store.ts'
import { logicalClockPeer, logicalClockPeerOptions } from './clocks/logical-clocks.ts'
import { twoPhaseCommitCoordinator, twoPhaseCommitCoordinatorOptions } from './commit/coordinator.ts'
import { twoPhaseCommitParticipant, twoPhaseCommitParticipantOptions } from './commit/participant.ts'
import { sagaCoordinator, sagaCoordinatorOptions } from './commit/saga.ts'
import { crdt, crdtOptions } from './crdt/crdt.ts'
import { database, databaseOptions } from './database/database.ts'
import { databaseClient, databaseClientOptions } from './database/database-client.ts'
import { failureDetector, failureDetectorOptions } from './detection/failure-detector.ts'
import { fencedStore, fencedStoreOptions } from './leases/fenced-store.ts'
import { leaseHolder, leaseHolderOptions } from './leases/lease-holder.ts'
import { lockService, lockServiceOptions } from './leases/lock-service.ts'
import { logShipping } from './log-shipping/log-shipping.ts'
import { logShippingOptions } from './log-shipping/log-shipping-state.ts'
import { discoveryClient } from './naming/discovery-client.ts'
import { discoveryClientOptions } from './naming/discovery-client-options.ts'
import { serviceInstance, serviceInstanceOptions } from './naming/instance.ts'
import { nameRegistryOptions, nameRegistryServer } from './naming/name-registry.ts'
import { administrativeDomainProtocol } from './operations/admin-domain.ts'
import { administrativeDomainOptions } from './operations/admin-domain-config.ts'
import { onCallTeamOptions, onCallTeamProtocol } from './operations/on-call.ts'
import { type ProtocolOptions, type ProtocolWithOptions, withOptionDefaults } from './options.ts'
import { pbftClient, pbftClientOptions } from './pbft/client.ts'
import { pbftOptions } from './pbft/config.ts'
import { pbft } from './pbft/pbft.ts'
import { primaryBackupOptions } from './primary-backup/config.ts'
import { primaryBackup } from './primary-backup/primary-backup.ts'
import { broker, brokerOptions } from './queues/broker.ts'
import { worker, workerOptions } from './queues/worker.ts'
import { quorumOptions } from './quorum/config.ts'
import { quorumStore } from './quorum/quorum.ts'
import { raftOptions } from './raft/config.ts'
import { raft } from './raft/raft.ts'
import { interceptor, interceptorOptions } from './security/interceptor.ts'
import { secureClient, secureClientOptions } from './security/secure-client.ts'
import { secureServer, secureServerOptions } from './security/secure-server.ts'
import { loadBalancer, loadBalancerOptions } from './services/balancer.ts'
import { cache, cacheOptions } from './services/cache.ts'
import { singleServer, singleServerOptions } from './services/server.ts'
import { middleTierService } from './services/service.ts'
import { serviceOptions } from './services/service-options.ts'
import { router, routerOptions } from './sharding/router.ts'
import { tcpLikeConnection, tcpLikeConnectionOptions } from './transport/connection.ts'
import { withRelay } from './transport/relay.ts'
import { middlebox, middleboxOptions } from './web/middlebox.ts'
import { webClient, webClientOptions } from './web/web-client.ts'
import { webServer, webServerOptions } from './web/web-server.ts'

/** `summary` and `kind` appear in docs/protocols.md. */
export interface RegisteredProtocol extends ProtocolWithOptions {
  readonly summary: string
  readonly kind: 'server' | 'client'
  /** Whether every node can talk to all its peers. The map then links them before any message is sent. */
  readonly isFullMesh?: true
}

const entry = <Disk, Memory, Message, Timer extends string, Config>(
  protocol: Protocol<Disk, Memory, Message, Timer, Config>,
  kind: 'server' | 'client',
  summary: string,
  options: ProtocolOptions<Config>,
): RegisteredProtocol => ({ protocol: withOptionDefaults(protocol, options), kind, summary, options })

const fullMesh = (registered: RegisteredProtocol): RegisteredProtocol => ({ ...registered, isFullMesh: true })

/** Throws if two protocols share a name. */
export const indexByProtocolName = (
  entries: readonly RegisteredProtocol[],
): ReadonlyMap<string, RegisteredProtocol> => {
  const byName = new Map<string, RegisteredProtocol>()
  for (const registered of entries) {
    const { name } = registered.protocol
    if (byName.has(name)) throw new Error(`src/protocols/registry.ts lists two protocols named "${name}"; rename one`)
    byName.set(name, registered)
  }
  return byName
}

const PROTOCOLS: readonly RegisteredProtocol[] = [
  entry(storeClientProtocol, 'client', 'Asks a store and waits, retries, gives up.', storeClientOptions),
  entry(singleServer, 'server', 'One server with one copy.', singleServerOptions),
  entry(middleTierService, 'server', 'A layer between clients and a store.', serviceOptions),
  entry(cache, 'server', 'Answers reads from entries with a TTL, and passes the rest to a store.', cacheOptions),
  entry(loadBalancer, 'server', 'Passes calls to several servers behind it.', loadBalancerOptions),
  entry(router, 'server', 'Divides the keys among several stores, and moves them when one joins.', routerOptions),
  entry(broker, 'server', 'Queues writes until a worker acknowledges them.', brokerOptions),
  entry(worker, 'server', "Takes a broker's messages, and writes them to a store.", workerOptions),
  entry(
    tcpLikeConnection,
    'server',
    'A numbered, ordered connection, and what is left of it when it breaks.',
    tcpLikeConnectionOptions,
  ),
  entry(failureDetector, 'server', 'Sends heartbeats, or suspects a machine when they stop.', failureDetectorOptions),
  entry(logShipping, 'server', 'Ships log records to an archive; a monitor watches both.', logShippingOptions),
  entry(
    administrativeDomainProtocol,
    'server',
    "One owner's part of a path, with its own clock and certificate.",
    administrativeDomainOptions,
  ),
  entry(onCallTeamProtocol, 'client', 'Those on call for a service, with a probe.', onCallTeamOptions),
  entry(timeServer, 'server', 'Tells whoever asks what its clock shows.', timeServerOptions),
  fullMesh(
    entry(
      lastWriterWinsStore,
      'server',
      'Copies that order writes by their clocks, with or without commit wait.',
      lastWriterWinsStoreOptions,
    ),
  ),
  entry(lockService, 'server', 'Grants leases, each with a higher token.', lockServiceOptions),
  entry(leaseHolder, 'server', 'Works on a store under a lease.', leaseHolderOptions),
  entry(fencedStore, 'server', 'A store under a lock; it can refuse old tokens.', fencedStoreOptions),
  entry(
    twoPhaseCommitCoordinator,
    'server',
    'Decides for several machines: all commit, or none.',
    twoPhaseCommitCoordinatorOptions,
  ),
  entry(
    twoPhaseCommitParticipant,
    'server',
    'Does its part of a transaction when the coordinator says so.',
    twoPhaseCommitParticipantOptions,
  ),
  entry(
    sagaCoordinator,
    'server',
    'Books at one server after the other, and cancels if one says no.',
    sagaCoordinatorOptions,
  ),
  entry(middlebox, 'server', 'A router, a tunnel or a balancer on the way.', middleboxOptions),
  entry(webClient, 'client', 'Asks a web server over connections that it keeps.', webClientOptions),
  entry(webServer, 'server', 'Answers requests of one version, in one encoding.', webServerOptions),
  fullMesh(entry(quorumStore, 'server', 'Replicas without a leader; N, R and W.', quorumOptions)),
  fullMesh(
    entry(
      causalReplica,
      'server',
      'Copies that answer alone and show no effect before its cause.',
      causalReplicaOptions,
    ),
  ),
  fullMesh(
    entry(
      logicalClockPeer,
      'client',
      'Peers that stamp one shared value. `write(alice to bob)` passes it on.',
      logicalClockPeerOptions,
    ),
  ),
  fullMesh(entry(crdt, 'server', 'Copies that take every write and can always be merged.', crdtOptions)),
  fullMesh(entry(primaryBackup, 'server', 'A primary that sends its changes to backups.', primaryBackupOptions)),
  fullMesh(
    entry(database, 'server', 'Transactions at an isolation level, and copies that follow later.', databaseOptions),
  ),
  entry(databaseClient, 'client', 'Reads, computes and writes in transactions.', databaseClientOptions),
  fullMesh(
    entry(
      byzantineGenerals,
      'server',
      'Generals who agree on an order although some of them lie.',
      byzantineGeneralsOptions,
    ),
  ),
  entry(secureClient, 'client', 'A client that can encrypt, sign, and check who answers.', secureClientOptions),
  entry(secureServer, 'server', 'A service with a lock against each attack.', secureServerOptions),
  entry(interceptor, 'client', 'An attacker between a client and a service.', interceptorOptions),
  entry(apiServer, 'server', 'An API whose responses cost bandwidth and CPU time.', apiServerOptions),
  entry(apiClient, 'client', 'Fetches a page of many items, in many calls or few.', apiClientOptions),
  entry(edgeCache, 'server', 'A cache between clients and an API.', edgeCacheOptions),
  entry(bulkTransfer, 'client', 'A bulk transfer over a window, with a rate limit.', bulkTransferOptions),
  entry(
    discoveryClient,
    'client',
    'Finds a service by its name and calls it. Also a load balancer.',
    discoveryClientOptions,
  ),
  entry(serviceInstance, 'server', 'One instance of a service at an address.', serviceInstanceOptions),
  entry(nameRegistryServer, 'server', 'Knows which addresses serve a name.', nameRegistryOptions),
  fullMesh(entry(blockchain, 'server', 'Miners of a chain whose payments are never quite final.', blockchainOptions)),
  fullMesh(entry(pbft, 'server', 'A replicated log that works although some replicas lie.', pbftOptions)),
  entry(pbftClient, 'client', 'Asks a PBFT store and believes what f+1 replicas say.', pbftClientOptions),
  fullMesh(entry(raft, 'server', 'A replicated log by an elected leader.', raftOptions)),
  fullMesh(entry(withRelay(raft), 'server', 'Raft on an overlay that goes around broken links.', raftOptions)),
]

/** Every protocol, by the name that a lab gives after `protocol:`. */
export const protocolsByName: ReadonlyMap<string, RegisteredProtocol> = indexByProtocolName(PROTOCOLS)

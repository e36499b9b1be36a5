import { lookup } from '../kernel/lookup.ts'

/** The stores that answer a balancer's health checks. */
export const CHECKED_STORES: readonly string[] = ['server', 'service', 'cache', 'balancer']

/** The protocols that answer a `Call`. */
export const STORES: readonly string[] = [
  ...CHECKED_STORES,
  'raft',
  'relayed-raft',
  'quorum',
  'primary-backup',
  'causal',
  'crdt',
  'stamped-store',
  'lease-holder',
  'commit-coordinator',
  'commit-participant',
  'saga',
  'log-shipping',
  'domain',
  'chain',
  'router',
  'broker',
]

const SECURE = ['secure-server', 'interceptor']

/** For each option that names nodes to send to, the protocols that understand what is sent. */
export const PARTNERS: { readonly [protocol: string]: { readonly [option: string]: readonly string[] } } = {
  client: { servers: STORES, at: STORES },
  cache: { downstream: STORES, readFrom: STORES },
  service: { downstream: STORES, extras: STORES },
  balancer: { backends: STORES },
  router: { servers: STORES },
  broker: { downstream: STORES },
  worker: { broker: ['broker'], downstream: STORES },
  saga: { steps: STORES },
  'on-call': { probes: STORES, owner: ['domain'] },
  domain: { next: ['domain'] },
  connection: { to: ['connection'] },
  'failure-detector': { to: ['failure-detector'] },
  'log-shipping': { to: ['log-shipping'], reportTo: ['log-shipping'] },
  'stamped-store': { timeServer: ['time-server'] },
  'lease-holder': { locks: ['lock-service'], store: ['fenced-store'] },
  'commit-coordinator': { participants: ['commit-participant'] },
  'web-client': { via: ['middlebox'] },
  middlebox: { servers: ['web-server'] },
  'database-client': { servers: ['database'], at: ['database'] },
  'secure-client': { server: SECURE, routes: SECURE, trusts: ['secure-client', 'interceptor'] },
  interceptor: { passTo: SECURE },
  'api-client': { servers: ['api', 'edge'] },
  edge: { origin: ['api', 'edge'] },
  bulk: { to: ['bulk'] },
  locator: { addresses: ['instance', 'locator'], directory: ['name-registry'] },
  instance: { registers: ['name-registry'] },
  'name-registry': { records: ['instance', 'locator'] },
  'pbft-client': { servers: ['pbft'] },
}

export const partnersOf = (protocol: string): readonly string[] => [
  ...new Set(Object.values(lookup(PARTNERS, protocol) ?? {}).flat()),
]

export const callersOf = (protocol: string): readonly string[] =>
  Object.keys(PARTNERS).filter(caller => partnersOf(caller).includes(protocol))

import { joinWithOr } from '../kernel/join-words.ts'
import { lookup } from '../kernel/lookup.ts'

export interface Prerequisite {
  /** Any node that runs this protocol can meet it (default: only the node itself). */
  readonly protocol?: string
  /** It has to differ from its default. */
  readonly option?: string
  readonly values?: readonly (string | true)[]
}

const own = (option: string, ...values: readonly (string | true)[]): readonly Prerequisite[] => [
  { option, ...(values.length > 0 && { values }) },
]

const on = (protocol: string, option: string, ...values: readonly (string | true)[]): readonly Prerequisite[] =>
  own(option, ...values).map(prerequisite => ({ ...prerequisite, protocol }))

const anyNodeOf = (...protocols: readonly string[]): readonly Prerequisite[] =>
  protocols.map(protocol => ({ protocol }))

const IDEMPOTENCY_KEYS = [...on('client', 'idempotencyKeys', true), ...anyNodeOf('saga')]

const RETRY_POLICY = {
  backoff: own('retries'),
  retryBudget: own('retries'),
  maxBackoffMs: own('backoff', 'exponential'),
  jitter: own('backoff', 'exponential'),
  breakerOpenMs: own('breakerFailures'),
}

const WORK_QUEUE = { queueLimit: own('workers'), expireMs: own('workers'), loadShedding: own('queueLimit') }

/** The options that do nothing by themselves. Each needs one of its prerequisites. */
export const PREREQUISITES: { readonly [protocol: string]: { readonly [option: string]: readonly Prerequisite[] } } = {
  client: {
    ...RETRY_POLICY,
    idempotencyKeys: [
      ...on('server', 'deduplicate', true),
      ...on('server', 'inOrder', true),
      ...anyNodeOf('raft', 'relayed-raft', 'primary-backup', 'crdt'),
    ],
    r: anyNodeOf('quorum'),
    w: anyNodeOf('quorum'),
  },
  server: {
    ...WORK_QUEUE,
    deduplicate: IDEMPOTENCY_KEYS,
    inOrder: IDEMPOTENCY_KEYS,
    keyTtlMs: own('deduplicate', true),
    gapMs: own('inOrder', true),
  },
  service: { ...RETRY_POLICY, ...WORK_QUEUE, partialAnswers: own('extras') },
  balancer: { ejectMs: own('ejectAfter') },
  broker: { whenFull: own('queueLimit') },
  'failure-detector': { threshold: own('detector', 'phi') },
  domain: {
    momentH: own('plan', 'moment'),
    localTime: own('plan', 'moment'),
    expandH: own('plan', 'dates', 'evidence'),
    presentH: own('plan', 'dates'),
    retireH: own('plan', 'dates'),
    quietH: own('plan', 'evidence'),
  },
  'stamped-store': { askEveryMs: own('timeServer') },
  middlebox: { linkMtu: own('narrowTo'), filtersTooBig: on('middlebox', 'narrowTo') },
  'web-server': { unknownFields: on('web-client', 'newField', true) },
  quorum: { distinctStandIns: own('sloppy', true), suspectMs: own('heartbeatMs') },
  'primary-backup': { fallbackMs: own('mode', 'semi-synchronous'), electMs: own('failover', 'automatic') },
  'secure-client': { signs: on('secure-server', 'signatures', true), verify: own('encryption', 'connection') },
  'secure-server': {
    members: own('signatures', true),
    windowMs: own('freshness', 'window', 'both'),
    rememberMs: own('freshness', 'nonce', 'both'),
  },
  interceptor: {
    signs: on('secure-server', 'signatures', true),
    impersonates: on('secure-client', 'encryption', 'connection'),
  },
  locator: { trust: own('verify', true), directory: own('discovery', 'lookup', 'subscription') },
  instance: {
    registers: on('name-registry', 'keptBy', 'heartbeats', 'health-checks'),
    heartbeatMs: own('registers'),
  },
  'name-registry': {
    expireMs: own('keptBy', 'heartbeats', 'health-checks'),
    signOfLife: on('name-registry', 'gossipMs'),
  },
}

export const prerequisitesOf = (protocol: string, option: string): readonly Prerequisite[] =>
  lookup(lookup(PREREQUISITES, protocol) ?? {}, option) ?? []

/** Completes "It does nothing without". `quote` marks what an author types. */
export const describePrerequisites = (
  prerequisites: readonly Prerequisite[],
  quote: (text: string) => string,
): string => {
  const settings = prerequisites.flatMap(({ protocol, option, values }) => {
    if (option === undefined) return []
    const setting = joinWithOr((values?.map(value => `${option}: ${value}`) ?? [option]).map(quote))
    return protocol === undefined ? setting : `${setting} on a ${protocol}`
  })
  const protocols = prerequisites.flatMap(({ protocol = '', option }) => (option === undefined ? protocol : []))
  return [...settings, ...(protocols.length > 0 ? [`a node that runs ${joinWithOr(protocols)}`] : [])].join(', or ')
}

// The protocol that each machine runs, with its options.

import { assertNever } from '#/engine/kernel/assert-never.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import type { Json } from '#/engine/kernel/json.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { relayOptions } from '#/engine/protocols/queues/relay.ts'
import { type DaySetup, isAimed } from '../reading/demands.ts'
import type { App, Cache, Clients, Database, Machine, Part } from '../reading/parts.ts'
import { countsReplication, replicationOf, takeoverNeedsMajority } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { distanceMsOf, longestDistanceMsOf, partOf, partsOfKind, patienceMsOf } from '../reading/plan.ts'
import { callsOf } from '../reading/step-times.ts'
import { appStepsOf, countNearest, nearestFirst, readsNearestReplica, spreadsReads } from './app-steps.ts'

export interface MachineSetup {
  readonly protocol: string
  readonly config: { readonly [option: string]: Json }
}

/** An aimed run retries quickly and without jitter, so that a step uses up its tries before its customer gives up. */
const EARLY_RETRIES = { maxBackoffMs: 20 }

/** Each machine numbers its calls within its own range of this size, which is larger than any run needs. */
const CALLS_PER_MACHINE = 0x100000
/** A busy replica does not count as missing as long as at most this many events wait ahead of a query. */
const QUEUED_EVENTS = 10
const MAX_HEARTBEAT_MS = 1000
/** A cache gives up before its caller does, so that the caller's retry starts a new query. */
const CACHE_SHARE_OF_TIMEOUT = 0.9
const MIN_CACHE_TIMEOUT_MS = 450

/** Faults are aimed at Raft's first machine, so it has to win the first election. These are shares of `failoverMs`. */
export const FIRST_ELECTION_SHARE = { min: 0.6, max: 0.7 }
/** The election timeout of the other machines. */
export const ELECTION_SHARE = { min: 1, max: 1.5 }

export const heartbeatMsOf = ({ failoverMs }: Database): number => Math.min(MAX_HEARTBEAT_MS, failoverMs / 4)

export const cacheTimeoutMsOf = (plan: DesignPlan, cache: Cache): number => {
  const timeoutsMs = [...plan.steps.values()].filter(({ at }) => at === cache).map(({ timeoutMs }) => timeoutMs)
  return Math.max(MIN_CACHE_TIMEOUT_MS, CACHE_SHARE_OF_TIMEOUT * Math.max(0, ...timeoutsMs))
}

/** The replicated stores have no capacity of their own, so each of their events is given this cost. */
export const eventCostMsOf = (part: Part): number =>
  part.kind === 'database' && part.capacity && countsReplication(part) ? 1000 / part.capacity.perS : 0

/**
 * A token bucket for a database whose capacity has been scaled down, and undefined for any other. It holds the queries
 * of one request of each kind, so that a request never queues behind its own queries.
 */
export const burstOf = (
  { steps }: DesignPlan,
  part: Database,
  slowdown = 1,
): { readonly burst: number; readonly burstMs: number } | undefined => {
  if (part.capacity === null || part.capacity.queryMs >= 1000 / part.capacity.perS) return undefined
  const calls = sum([...steps.values()].flatMap(step => (step.target === part ? callsOf(step) : [])))
  const eventsPerCall = countsReplication(part) ? 2 * part.machines.length : 1
  return { burst: (1 + calls) * eventsPerCall, burstMs: slowdown * part.capacity.queryMs }
}

const serversOf = (plan: DesignPlan, from: Machine, part: string): readonly NodeId[] =>
  nearestFirst(plan, from, partOf(plan, part)).map(({ id }) => id)

const databaseSetup = (plan: DesignPlan, machine: Machine, part: Database): MachineSetup => {
  const { replication, capacity, merges, failoverMs, machines } = part
  const isLocal = part.reads !== 'latest'
  const heartbeatMs = heartbeatMsOf(part)
  switch (replication) {
    case 'single':
    case 'split':
      return {
        protocol: 'server',
        config: { workers: 1, processingMs: capacity ? 1000 / capacity.perS : 0, ...burstOf(plan, part) },
      }
    case 'multi-primary':
      return { protocol: 'crdt', config: { type: merges ? 'set' : 'register' } }
    case 'leaderless': {
      const majority = Math.floor(machines.length / 2) + 1
      const busyMs = QUEUED_EVENTS * eventCostMsOf(part)
      const replicaTimeoutMs = 100 + busyMs + 2 * longestDistanceMsOf(plan)
      const quorums = { n: machines.length, w: majority, r: isLocal ? 1 : majority }
      return { protocol: 'quorum', config: { ...quorums, conflict: merges ? 'union' : 'lww', replicaTimeoutMs } }
    }
    case 'majority': {
      const { min, max } = machine === machines[0] ? FIRST_ELECTION_SHARE : ELECTION_SHARE
      const electionTimeoutMs = [min * failoverMs, max * failoverMs]
      const reads = isLocal ? 'local' : 'read-index'
      return { protocol: 'raft', config: { heartbeatMs, electionTimeoutMs, preVote: true, reads } }
    }
    default: {
      const compareMs = 2 * Math.max(...machines.flatMap(from => machines.map(to => distanceMsOf(plan, from, to))))
      return {
        protocol: 'primary-backup',
        config: {
          failover: 'automatic',
          promotes: 'furthest-ahead',
          needsMajority: takeoverNeedsMajority(part),
          compareMs,
          heartbeatMs,
          electMs: failoverMs,
          callMs: capacity?.counts === 'queries' ? 1000 / capacity.perS : 0,
          ...burstOf(plan, part),
          mode: replication,
          reads: isLocal ? 'local' : 'primary',
        },
      }
    }
  }
}

const clientSetup = (plan: DesignPlan, machine: Machine, part: Clients): MachineSetup => {
  const { to, timeoutMs, retries, keys, backoff } = part
  const spreadOver = countNearest(plan, machine, partOf(plan, to))
  const config = {
    servers: serversOf(plan, machine, to),
    timeoutMs,
    retries,
    idempotencyKeys: keys,
    startOver: true,
    spreadOver,
    retryErrors: true,
    ...(backoff && { backoff: 'exponential', jitter: 'full' }),
  }
  return { protocol: 'client', config }
}

const appSetup = (plan: DesignPlan, machine: Machine, part: App, day: DaySetup): MachineSetup => {
  const [broker = '', ...moreBrokers] = partsOfKind(plan, 'queue')
    .filter(({ consumers }) => consumers.includes(part.name))
    .map(({ name }) => name)
  const downstream = plan.wires
    .filter(({ from }) => from === part)
    .flatMap(({ to: { name } }) => serversOf(plan, machine, name).map(server => `${name}=${server}`))
  const config = {
    steps: appStepsOf(plan, machine, day),
    downstream,
    broker,
    moreBrokers,
    firstCall: 1 + CALLS_PER_MACHINE * [...plan.machines.values()].indexOf(machine),
    workers: part.workers,
    processingMs: part.takesMs,
    ...(part.restMs > 0 && { restMs: part.restMs }),
    backoff: 'exponential',
    ...(part.shedAbove !== null && { queueLimit: part.shedAbove, loadShedding: true }),
    answerErrors: true,
    ...(isAimed(day) ? EARLY_RETRIES : { jitter: 'full' }),
  }
  return { protocol: 'app', config }
}

export const setupOf = (plan: DesignPlan, machine: Machine, day: DaySetup = {}): MachineSetup => {
  const { part } = machine
  switch (part.kind) {
    case 'clients':
      return clientSetup(plan, machine, part)
    case 'balancer': {
      const backends = serversOf(plan, machine, part.to)
      const callers = [...partsOfKind(plan, 'clients'), ...[...plan.steps.values()].filter(({ at }) => at === part)]
      const timeoutMs = Math.max(1, ...callers.map(patienceMsOf))
      const retrying = { retries: backends.length - 1, retryAfter: 'refused-connection' }
      return {
        protocol: 'balancer',
        config: { backends, policy: 'least-outstanding', checkMs: part.checkMs ?? 0, timeoutMs, ...retrying },
      }
    }
    case 'app':
      return appSetup(plan, machine, part, day)
    case 'cache': {
      const { of, ttlMs, coalesce, leases } = part
      const misses = {
        downstream: serversOf(plan, machine, of),
        spreadMisses: spreadsReads(partOf(plan, of)),
        nearestMisses: readsNearestReplica(partOf(plan, of)),
      }
      return {
        protocol: 'cache',
        config: { ...misses, ttlMs, coalesce, leases, timeoutMs: cacheTimeoutMsOf(plan, part) },
      }
    }
    case 'queue': {
      const groups = part.consumers.length > 1 ? part.consumers : []
      const subscribers = groups.flatMap(app => serversOf(plan, machine, app).map(server => `${app}=${server}`))
      const limit = { maxDeliveries: part.maxDeliveries ?? 0, strictLimit: true }
      return { protocol: 'broker', config: { timeoutMs: part.redeliverMs, ...limit, subscribers } }
    }
    case 'relay': {
      const timeoutMs = relayOptions.defaults.timeoutMs + 6 * longestDistanceMsOf(plan)
      const split = replicationOf(partOf(plan, part.database)) === 'split'
      return { protocol: 'relay', config: { downstream: serversOf(plan, machine, part.database), split, timeoutMs } }
    }
    case 'provider': {
      // In an aimed run, only a fault declines a call.
      const declines = { declineEvery: isAimed(day) ? 0 : (part.declinesEvery ?? 0), declineAmong: 'key' }
      return { protocol: 'server', config: { processingMs: part.takesMs, deduplicate: true, ...declines } }
    }
    case 'database':
      return databaseSetup(plan, machine, part)
    default:
      return assertNever(part)
  }
}

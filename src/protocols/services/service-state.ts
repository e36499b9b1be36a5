import type { NodeDetails, PoolDetails } from '../../kernel/details.ts'
import { dataFact, numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { AttemptHistory } from '../shared/attempt-history.ts'
import type { CallReply } from '../shared/call.ts'
import { createRetryState, type InFlightAttempt, type RetryState, retryFacts } from '../shared/retry-policy.ts'
import { type Job, queueFacts, type WorkQueue } from '../shared/work-queue.ts'
import { type CircuitsByExtra, circuitFactsForExtras } from './extra-circuits.ts'
import type { ServiceConfig } from './service-options.ts'

/**
 * One worker's progress with a call that the service has accepted. "Downstream" means the backends to which the service
 * passes the call on.
 */
export type ServiceTask = {
  readonly job: Job
  /**
   * The number of this task's first downstream attempt. Each of the caller's attempts gets its own range of numbers, so
   * that replies can be told apart.
   */
  readonly firstAttempt: number
  // How many downstream attempts the task has made.
  attempts: number
  /** The downstream attempt in flight, or null while the worker is processing or backing off. */
  inFlight: InFlightAttempt | null
  /** The extras (other services that supply part of a read's answer) that have not replied yet. */
  pendingExtras: readonly NodeId[]
  /** The extras that the answer will lack, because they were skipped or late. */
  omittedExtras: readonly NodeId[]
  /** The successful downstream result, held until the extras have replied. Null until it arrives. */
  downstreamResult: CallReply['result'] | null
}

/** Only the record of accepted and refused attempts survives a crash. */
export type ServiceDisk = { attempts: AttemptHistory }
/** The state that a service (a layer between clients and backends) loses in a crash. */
export type ServiceMemory = {
  readonly self: NodeId
  config: ServiceConfig
  queue: WorkQueue<ServiceTask>
  // The retry budget, circuit breaker and timeout estimate for calls downstream.
  retry: RetryState
  // The circuit breakers for the extras: other services that supply part of a read's answer.
  circuits: CircuitsByExtra
  /** The downstream node that currently gets the calls, unless `byKey` is set. It changes after a timeout. */
  target: NodeId | null
  // The attempts sent downstream since the node started, including retries.
  callCount: number
  /** The last value that a read of each key returned, for the cache and the fallback. */
  lastSeen: { [key: string]: Json }
  /** With `cacheMs`, when each value in `lastSeen` expires from the cache. */
  freshUntilUs: { [key: string]: number }
  /**
   * The extras that `partialAnswers` last left out of a read, for the card. Cleared when the next read calls its
   * extras.
   */
  omittedExtras: readonly NodeId[]
}
export type ServiceState = ProtocolState<ServiceDisk, ServiceMemory>

/**
 * What a service's card shows: its current backend, cached values, queue and circuit breakers, and which other services
 * it waits for.
 */
export const serviceView = ({ memory }: ServiceState): NodeView => ({
  role: 'service',
  values: {},
  asks: memory.target,
  facts: [
    { label: 'asks', value: memory.target ?? 'nobody' },
    numberFact('calls made', memory.callCount),
    ...(memory.config.version === '' ? [] : [dataFact('version', memory.config.version)]),
    ...(memory.omittedExtras.length === 0 ? [] : [{ label: 'left out', value: memory.omittedExtras.join(' ') }]),
    ...Object.keys(memory.freshUntilUs).map(key => dataFact(key, String(memory.lastSeen[key]))),
    ...queueFacts(memory.queue, memory.config),
    ...retryFacts(memory),
    ...circuitFactsForExtras(memory),
    ...memory.config.extras.map(extra =>
      numberFact(
        `waits for ${extra}`,
        Object.values(memory.queue.working).filter(task => task.pendingExtras.includes(extra)).length,
      ),
    ),
  ],
})

/**
 * Describes each worker for the panel: null if it is idle, otherwise its caller and the node that it waits for. A
 * pending extra is shown in preference to the downstream node.
 */
const poolOf = ({ config, queue }: ServiceMemory): PoolDetails => {
  const timeoutUs = config.timeoutMs * 1000
  const length = Math.max(config.workers, ...Object.keys(queue.working).map(worker => Number(worker) + 1))
  return {
    workers: Array.from({ length }, (_, worker) => {
      const task = queue.working[worker]
      if (task === undefined) return null
      const { job, inFlight, pendingExtras } = task
      const extraWait = pendingExtras[0] && { target: pendingExtras[0], timer: `extras:${worker}`, timeoutUs }
      const downstreamWait = inFlight && {
        target: inFlight.to,
        timer: `timeout:${worker}`,
        timeoutUs: inFlight.timeoutUs,
      }
      return { caller: job.from, wait: extraWait ?? downstreamWait }
    }),
    queue: queue.waiting.map(({ from }) => from),
    targets: [...config.downstream, ...config.extras],
    timeoutUs,
    bulkhead: config.bulkhead,
  }
}

/** A service's worker pool and circuit breakers, for the panels that draw them. */
export const serviceDetails = ({ memory }: ServiceState): NodeDetails => {
  const { config, retry, circuits } = memory
  const breakers = [
    { targets: config.downstream, circuit: retry.circuit },
    ...config.extras.map(extra => ({
      targets: [extra],
      circuit: (lookup(circuits, extra) ?? createRetryState(config)).circuit,
    })),
  ].map(breaker => ({ ...breaker, threshold: config.breakerFailures, openMs: config.breakerOpenMs }))
  return { pool: poolOf(memory), breakers: config.breakerFailures === 0 ? [] : breakers }
}

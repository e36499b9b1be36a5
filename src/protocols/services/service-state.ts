import type { NodeDetails, WorkerPoolDetails } from '../../kernel/details.ts'
import { numberFact, textFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { AttemptHistory } from '../shared/attempt-history.ts'
import type { CallReply } from '../shared/call.ts'
import { createRetryState, type InFlightAttempt, type RetryState, retryFacts } from '../shared/retry-policy.ts'
import { type Job, queueFacts, type WorkQueue } from '../shared/work-queue.ts'
import { type BreakersByDependency, dependencyBreakerFacts } from './dependency-breakers.ts'
import type { ServiceConfig } from './service-options.ts'

/**
 * One worker's progress with a call that the service has accepted. The worker passes the call on to a backend
 * ("downstream"). For a read it also calls the service's dependencies, which each add a part to the reply.
 */
export type ServiceTask = {
  readonly job: Job
  /**
   * The attempt number of this task's first request to a backend. Retries count up from it. If the client retries too,
   * the new task gets a higher range of numbers, so that a backend's reply matches only one task.
   */
  readonly firstAttemptNumber: number
  downstreamAttemptCount: number
  /** The downstream attempt in flight, or null while the worker is processing or backing off. */
  inFlight: InFlightAttempt | null
  /** The dependencies that have been called and have not replied yet. */
  pendingDependencies: readonly NodeId[]
  /** The dependencies whose parts the reply will lack, because they were skipped or timed out. */
  omittedDependencies: readonly NodeId[]
  /** The backend's successful result, held until the dependencies have replied too. Null until it arrives. */
  downstreamResult: CallReply['result'] | null
}

/** Only the record of accepted and refused attempts survives a crash. */
export type ServiceDisk = { attempts: AttemptHistory }
/** The state that a middle-tier service loses in a crash. */
export type ServiceMemory = {
  readonly self: NodeId
  config: ServiceConfig
  queue: WorkQueue<ServiceTask>
  // The retry budget, circuit breaker and timeout estimate for calls to the backends.
  retry: RetryState
  dependencyBreakers: BreakersByDependency
  /** The backend that gets the calls. It changes after a timeout. Unused if the option `byKey` shards calls by key. */
  currentBackend: NodeId | null
  // The attempts sent downstream since the node started, including retries.
  callCount: number
  /** The last value that a read of each key returned. It is served from the cache, or stale if the backend fails. */
  lastReadValues: { [key: string]: Json }
  /** With `cacheMs`, when each of `lastReadValues` expires from the cache. */
  freshUntilUs: { [key: string]: number }
  /**
   * The dependencies whose parts were missing from the latest read (see the option `partialAnswers`). Kept only for
   * display, and cleared when the next read calls its dependencies.
   */
  omittedDependencies: readonly NodeId[]
}
export type ServiceState = ProtocolState<ServiceDisk, ServiceMemory>

/**
 * What the map shows of a service: its current backend, cached values, queue and circuit breakers, and how many workers
 * wait for each dependency.
 */
export const serviceView = ({ memory }: ServiceState): NodeView => ({
  role: 'service',
  values: {},
  currentServer: memory.currentBackend,
  facts: [
    { label: 'asks', value: memory.currentBackend ?? 'nobody' },
    numberFact('calls made', memory.callCount),
    ...(memory.config.version === '' ? [] : [textFact('version', memory.config.version)]),
    ...(memory.omittedDependencies.length === 0
      ? []
      : [{ label: 'left out', value: memory.omittedDependencies.join(' ') }]),
    ...Object.keys(memory.freshUntilUs).map(key => textFact(key, String(memory.lastReadValues[key]))),
    ...queueFacts(memory.queue, memory.config),
    ...retryFacts(memory),
    ...dependencyBreakerFacts(memory),
    ...memory.config.extras.map(dependency =>
      numberFact(
        `waits for ${dependency}`,
        Object.values(memory.queue.working).filter(task => task.pendingDependencies.includes(dependency)).length,
      ),
    ),
  ],
})

/**
 * Describes each worker for the panel: null if it is idle, otherwise its caller and the node that it waits for. A
 * worker that waits for both a dependency and a backend is shown waiting for the dependency.
 */
const workerPoolOf = ({ config, queue }: ServiceMemory): WorkerPoolDetails => {
  const timeoutUs = config.timeoutMs * 1000
  const length = Math.max(config.workers, ...Object.keys(queue.working).map(worker => Number(worker) + 1))
  return {
    workers: Array.from({ length }, (_, worker) => {
      const task = queue.working[worker]
      if (task === undefined) return null
      const { job, inFlight, pendingDependencies } = task
      const dependencyWait = pendingDependencies[0] && {
        target: pendingDependencies[0],
        timer: `extras:${worker}`,
        timeoutUs,
      }
      const downstreamWait = inFlight && {
        target: inFlight.to,
        timer: `timeout:${worker}`,
        timeoutUs: inFlight.timeoutUs,
      }
      return { caller: job.from, wait: dependencyWait ?? downstreamWait }
    }),
    queue: queue.waiting.map(({ from }) => from),
    targets: [...config.downstream, ...config.extras],
    timeoutUs,
    bulkhead: config.bulkhead,
  }
}

/** A service's worker pool and circuit breakers, for the panels that draw them. */
export const serviceDetails = ({ memory }: ServiceState): NodeDetails => {
  const { config, retry, dependencyBreakers } = memory
  const breakers = [
    { targets: config.downstream, circuit: retry.circuit },
    ...config.extras.map(dependency => ({
      targets: [dependency],
      circuit: (lookup(dependencyBreakers, dependency) ?? createRetryState(config)).circuit,
    })),
  ].map(breaker => ({ ...breaker, threshold: config.breakerFailures, openMs: config.breakerOpenMs }))
  return { workerPool: workerPoolOf(memory), breakers: config.breakerFailures === 0 ? [] : breakers }
}

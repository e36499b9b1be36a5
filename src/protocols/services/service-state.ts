import type { NodeDetails, WorkerPoolDetails } from '../../kernel/details.ts'
import { numberFact, textFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { ProtocolState } from '../../kernel/protocol.ts'
import type { NodeView } from '../../kernel/view.ts'
import type { AdmissionRecord } from '../shared/admission-record.ts'
import type { CallReply } from '../shared/call.ts'
import { createRetryState, type InFlightAttempt, type RetryState, retryFacts } from '../shared/retry-policy.ts'
import { queueFacts, type WorkQueue, type WorkQueueJob } from '../shared/work-queue.ts'
import { type BreakersByDependency, dependencyBreakerFacts } from './dependency-breakers.ts'
import type { ServiceConfig } from './service-options.ts'

/**
 * A worker's progress with one call. The worker passes the call on to a backend, which produces the result. For a read,
 * it also calls the dependencies: other services that each add a part to the reply, like the recommendations on a web
 * page.
 */
export type JobInProgress = {
  readonly job: WorkQueueJob
  /**
   * The number of this job's first request to a backend. The numbers of different jobs for one operation do not
   * overlap, so that a reply matches only one job. With `retries: 2`, a call's job uses 1 to 3, and the job for the
   * caller's retry uses 4 to 6.
   */
  readonly firstAttemptNumber: number
  downstreamAttemptCount: number
  /** The latest request to a backend, answered or not. Null while the worker is processing or backing off. */
  inFlight: InFlightAttempt | null
  /** The dependencies that have been called and have not replied yet. */
  pendingDependencies: readonly NodeId[]
  /** The dependencies that were skipped or timed out. The reply is sent without their contribution. */
  omittedDependencies: readonly NodeId[]
  /**
   * The successful result from the backend (a node in the option `downstream`), or null if there is none yet. It waits
   * here until the dependencies (the option `extras`) have replied or timed out.
   */
  downstreamResult: CallReply['result'] | null
}

/**
 * A service's record of the incoming calls that it has accepted or refused, by which it recognises a duplicate made by
 * the network. The record is on disk so that, even after a crash, the service neither executes a call that it refused
 * nor refuses one that may still succeed.
 */
export type ServiceDisk = { admissions: AdmissionRecord }
/** The state that a middle-tier service loses in a crash. */
export type ServiceMemory = {
  readonly self: NodeId
  config: ServiceConfig
  queue: WorkQueue<JobInProgress>
  // The retry budget, circuit breaker and timeout estimate for calls to the backends.
  retry: RetryState
  dependencyBreakers: BreakersByDependency
  /**
   * The backend that gets the calls. After a timeout, the next backend takes its place. The option `byKey` picks a
   * backend for each key instead, and this one is then only displayed.
   */
  currentBackend: NodeId | null
  // How many requests the service has sent to backends since it started, including retries.
  backendRequestCount: number
  /** The last value read for each key. It serves cache hits, and is the stale fallback if the backend fails. */
  lastReadValues: { [key: string]: Json }
  /** With `cacheMs`, when each of `lastReadValues` expires from the cache. */
  freshUntilUs: { [key: string]: number }
  /**
   * The dependencies (nodes in the `extras` option) that the latest read did without, because they timed out or were
   * blocked by a circuit breaker or the bulkhead. Kept only for display, and cleared by the next read.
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
    numberFact('calls made', memory.backendRequestCount),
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
        Object.values(memory.queue.working).filter(progress => progress.pendingDependencies.includes(dependency))
          .length,
      ),
    ),
  ],
})

/**
 * Describes the workers and their queue for the panel. An idle worker is null. A busy worker has its caller and the
 * node that it waits for. If a worker waits for both the backend and a dependency, the dependency is shown.
 */
const workerPoolOf = ({ config, queue }: ServiceMemory): WorkerPoolDetails => {
  const timeoutUs = config.timeoutMs * 1000
  const length = Math.max(config.workers, ...Object.keys(queue.working).map(worker => Number(worker) + 1))
  return {
    workers: Array.from({ length }, (_, worker) => {
      const progress = queue.working[worker]
      if (progress === undefined) return null
      const { job, inFlight, pendingDependencies } = progress
      const dependencyWait = pendingDependencies[0] && {
        target: pendingDependencies[0],
        timer: `extras:${worker}`,
        timeoutUs,
      }
      const backendWait = inFlight && {
        target: inFlight.to,
        timer: `timeout:${worker}`,
        timeoutUs: inFlight.timeoutUs,
      }
      return { caller: job.from, wait: dependencyWait ?? backendWait }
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

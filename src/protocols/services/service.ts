/**
 * A middle-tier service between clients and a store, such as a gateway. It accepts a call, processes it for
 * `processingMs`, calls a backend (`downstream`) and relays the reply. The worker is blocked throughout (one thread per
 * request), so a slow backend ties up the workers upstream.
 *
 * Retries multiply across tiers: three tiers with up to three attempts each turn one click into up to 27 calls to the
 * last one ("Site Reliability Engineering", 2016, chapter 21, "Deciding to Retry"). A service cannot know that its
 * caller has given up, and keeps working and retrying in vain. `retry-policy.ts` and `work-queue.ts` have the remedies,
 * each with its own option.
 *
 * The operation's id and idempotency key pass through unchanged, so that the last tier can recognise all these attempts
 * as duplicates. If no attempt gets a reply, the caller gets none either, because the service does not know whether the
 * operation took effect. A write is refused, with a definite failure, only if it was never sent on or if the backend
 * refused the only attempt.
 *
 * With `fallback`, a read that times out or is refused downstream is served with the last value that passed through.
 * This is graceful degradation ("Site Reliability Engineering", 2016, chapter 22), at the price of staleness. Writes
 * have no such fallback.
 *
 * A service may have dependencies (the option `extras`): other services that each add a part to the reply to a read,
 * like the recommendations on a web page. They are called in parallel with the backend. If a dependency times out, the
 * read fails, or with `partialAnswers` the reply lacks that part. Fox and Brewer, "Harvest, Yield, and Scalable
 * Tolerant Systems", HotOS 1999, trade the completeness of a reply (harvest) for the share of requests that get one
 * (yield).
 *
 * A `bulkhead` (Nygard, "Release It!", 2007, section 5.3) limits how many workers may wait for any one node, so that a
 * slow node cannot block them all.
 */

import { assertNever } from '../../kernel/assert-never.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { isRead } from '../../kernel/operation.ts'
import type { NodeEvent, Outbox, Protocol } from '../../kernel/protocol.ts'
import { emptyAttemptHistory, wasAccepted } from '../shared/attempt-history.ts'
import { type CallReply, callOf } from '../shared/call.ts'
import { replyToCall } from '../shared/reply-to-call.ts'
import {
  createRetryState,
  type InFlightAttempt,
  type RetryTimer,
  recordAttemptReply,
  recordAttemptTimeout,
  refillRetryBudget,
  retryNoteSentences,
  scheduleRetry,
  serverAfterTimeout,
  startAttemptTimer,
  tryPassBreaker,
} from '../shared/retry-policy.ts'
import { ringFrom } from '../shared/ring.ts'
import { afterMs, timerSuffix } from '../shared/timer.ts'
import {
  emptyWorkQueue,
  enqueueJob,
  type Job,
  markRefused,
  processingRange,
  takeNextJob,
} from '../shared/work-queue.ts'
import { breakerNoteSentences, recordDependencyOutcome, tryPassDependencyBreaker } from './dependency-breakers.ts'
import { describeServiceMessage, type ServiceMessage } from './messages.ts'
import { cachedResult, fallbackResult, rememberRead } from './read-cache.ts'
import { type ServiceConfig, serviceOptions } from './service-options.ts'
import {
  type ServiceDisk,
  type ServiceMemory,
  type ServiceState,
  type ServiceTask,
  serviceDetails,
  serviceView,
} from './service-state.ts'

type ServiceTimer = `work:${string}` | `extras:${string}` | RetryTimer
type Out = Outbox<ServiceMessage, ServiceTimer>

/**
 * Replies to the caller, frees the worker and starts the next job. A null `taskResult` means that the outcome is
 * unknown, and the caller gets no reply. With the option `fallback`, an unsuccessful read returns the last value read
 * instead.
 */
const finishTask = (
  memory: ServiceMemory,
  worker: string,
  { job, downstreamAttemptCount, pendingDependencies }: ServiceTask,
  taskResult: CallReply['result'] | null,
  now: number,
  out: Out,
): void => {
  const { from, call } = job
  if (taskResult?.outcome === 'ok') rememberRead(memory, call, taskResult.output, now)
  const result = taskResult?.outcome === 'ok' ? taskResult : (fallbackResult(memory, call, out) ?? taskResult)
  if (result?.outcome === 'fail') markRefused(memory.queue, call)
  if (result !== null) replyToCall(memory.self, out, from, call, result)
  else out.note('gave up', { op: call.op, attempts: downstreamAttemptCount })
  delete memory.queue.working[worker]
  cancelRetryTimers(worker, out)
  for (const dependency of pendingDependencies) recordDependencyOutcome(memory, dependency, 'abandoned', now, out)
  if (pendingDependencies.length > 0) out.cancelTimer(`extras:${worker}`)
  startWork(memory, now, out)
}

const cancelRetryTimers = (worker: string, out: Out): void => {
  out.cancelTimer(`timeout:${worker}`)
  out.cancelTimer(`pause:${worker}`)
}

/** Whether the bulkhead lets one more worker wait for this node. */
const hasBulkheadRoom = ({ config, queue }: ServiceMemory, node: NodeId): boolean => {
  const waitsForNode = (task: ServiceTask) =>
    task.pendingDependencies.includes(node) || (task.downstreamResult === null && task.inFlight?.to === node)
  return config.bulkhead === 0 || Object.values(queue.working).filter(waitsForNode).length < config.bulkhead
}

const callDependencies = (memory: ServiceMemory, worker: string, task: ServiceTask, now: number, out: Out): void => {
  const { extras, timeoutMs } = memory.config
  const { op, kind, key, input, session } = task.job.call
  if (extras.length === 0 || !isRead({ kind })) return
  const called = extras.filter(
    dependency => hasBulkheadRoom(memory, dependency) && tryPassDependencyBreaker(memory, dependency, now),
  )
  const skipped = extras.filter(dependency => !called.includes(dependency))
  task.pendingDependencies = called
  memory.omittedDependencies = []
  for (const dependency of called)
    out.send(dependency, { t: 'call', op, attempt: task.firstAttemptNumber, kind, key, input, session })
  if (called.length > 0) out.setTimer(`extras:${worker}`, afterMs(timeoutMs))
  if (skipped.length > 0) giveUpOnDependencies(memory, worker, task, skipped, now, out)
}

const receiveDependencyReply = (
  memory: ServiceMemory,
  from: NodeId,
  { op, attempt }: CallReply,
  now: number,
  out: Out,
): void => {
  for (const [worker, task] of Object.entries(memory.queue.working)) {
    if (task.job.call.op !== op || task.firstAttemptNumber !== attempt) continue
    if (task.pendingDependencies.includes(from)) recordDependencyOutcome(memory, from, 'replied', now, out)
    task.pendingDependencies = task.pendingDependencies.filter(dependency => dependency !== from)
    if (task.pendingDependencies.length === 0) out.cancelTimer(`extras:${worker}`)
    finishIfComplete(memory, worker, task, now, out)
  }
}

/**
 * Finishes the task once the backend and all dependencies have replied. If only dependencies are missing, it cancels
 * the timers that would retry the backend.
 */
const finishIfComplete = (memory: ServiceMemory, worker: string, task: ServiceTask, now: number, out: Out): void => {
  if (task.downstreamResult === null) return
  if (task.pendingDependencies.length === 0) finishTask(memory, worker, task, task.downstreamResult, now, out)
  else cancelRetryTimers(worker, out)
}

const handleDependencyTimeout = (
  memory: ServiceMemory,
  worker: string,
  task: ServiceTask,
  now: number,
  out: Out,
): void => {
  for (const dependency of task.pendingDependencies) recordDependencyOutcome(memory, dependency, 'timed-out', now, out)
  giveUpOnDependencies(memory, worker, task, task.pendingDependencies, now, out)
}

const giveUpOnDependencies = (
  memory: ServiceMemory,
  worker: string,
  task: ServiceTask,
  dependencies: readonly NodeId[],
  now: number,
  out: Out,
): void => {
  const { op } = task.job.call
  const missing = dependencies.join(' ')
  if (memory.config.partialAnswers) {
    out.note('leaves out', { op, missing })
    task.omittedDependencies = [...task.omittedDependencies, ...dependencies]
    memory.omittedDependencies = [...task.omittedDependencies]
    task.pendingDependencies = task.pendingDependencies.filter(dependency => !dependencies.includes(dependency))
    finishIfComplete(memory, worker, task, now, out)
  } else {
    out.note('incomplete', { op, missing })
    finishTask(memory, worker, task, { outcome: 'fail', reason: `nothing from ${missing}` }, now, out)
  }
}

/**
 * Chooses the backend for a task's next attempt, or null if there is none. With the option `byKey`, the first attempt
 * goes to the key's owner and each retry to the next node on the ring.
 */
const backendForNextAttempt = (
  { config, currentBackend }: ServiceMemory,
  { job, downstreamAttemptCount }: ServiceTask,
): NodeId | null => {
  const { byKey, downstream } = config
  return byKey
    ? (ringFrom(downstream, job.call.key)[downstreamAttemptCount % downstream.length] ?? null)
    : currentBackend
}

/**
 * Sends the task's next attempt to a backend. If there is no backend, or the bulkhead or the circuit breaker blocks the
 * attempt, the task ends at once. It ends as refused if this was to be its first attempt, and otherwise with an unknown
 * outcome.
 */
const callDownstream = (memory: ServiceMemory, worker: string, task: ServiceTask, now: number, out: Out): void => {
  const target = backendForNextAttempt(memory, task)
  if (target === null || !hasBulkheadRoom(memory, target) || !tryPassBreaker(memory, now)) {
    const reason =
      target === null ? 'nothing behind it' : hasBulkheadRoom(memory, target) ? 'circuit open' : 'bulkhead full'
    finishTask(memory, worker, task, task.downstreamAttemptCount === 0 ? { outcome: 'fail', reason } : null, now, out)
    return
  }
  const { op, kind, key, input, session } = task.job.call
  const number = task.firstAttemptNumber + task.downstreamAttemptCount
  if (task.downstreamAttemptCount > 0) out.note('asks again', { op })
  task.downstreamAttemptCount += 1
  memory.callCount += 1
  out.send(target, { t: 'call', op, attempt: number, kind, key, input, session })
  task.inFlight = startAttemptTimer(memory, worker, { number, to: target }, now, out)
}

const finishProcessing = (memory: ServiceMemory, worker: string, task: ServiceTask, now: number, out: Out): void => {
  refillRetryBudget(memory)
  callDependencies(memory, worker, task, now, out)
  // `callDependencies` may already have failed the task and freed its worker, if a dependency could not be called.
  if (memory.queue.working[worker] === task) callDownstream(memory, worker, task, now, out)
}

const startWork = (memory: ServiceMemory, now: number, out: Out): void => {
  const { queue, config } = memory
  for (let next = takeNextJob(queue, config, now); next !== undefined; next = takeNextJob(queue, config, now)) {
    const { worker, job } = next
    const firstAttemptNumber = (job.call.attempt - 1) * (config.retries + 1) + 1
    const task: ServiceTask = {
      job,
      firstAttemptNumber,
      downstreamAttemptCount: 0,
      inFlight: null,
      pendingDependencies: [],
      omittedDependencies: [],
      downstreamResult: null,
    }
    queue.working[worker] = task
    const range = processingRange(config)
    if (range.maxUs > 0) out.setTimer(`work:${worker}`, range)
    else finishProcessing(memory, worker, task, now, out)
  }
}

const receiveCall = (memory: ServiceMemory, job: Job, out: Out): void => {
  const { queue, config, self } = memory
  const { op } = job.call
  const cached = cachedResult(memory, job.call, job.arrivedUs)
  if (cached !== null) {
    replyToCall(self, out, job.from, job.call, cached)
    return
  }
  // Drop a duplicate made by the network. A failure reply to it would be wrong if the original succeeds.
  if (wasAccepted(queue.attempts, job.call)) {
    out.note('copy ignored', { op })
    return
  }
  const outcome = enqueueJob(queue, config, job)
  if (outcome === 'queued') startWork(memory, job.arrivedUs, out)
  else if (outcome === 'lost') out.note('queue full', { op })
  else replyToCall(self, out, job.from, job.call, { outcome: 'fail', reason: 'overloaded' })
}

/**
 * Handles a downstream reply. A success for any of the task's attempts counts. A refusal is relayed only if there was a
 * single attempt, because another one may have taken effect.
 */
const receiveDownstreamReply = (
  memory: ServiceMemory,
  { op, attempt, result }: CallReply,
  now: number,
  out: Out,
): void => {
  const found = Object.entries(memory.queue.working).find(
    ([, { job, firstAttemptNumber, downstreamAttemptCount }]) =>
      job.call.op === op && attempt >= firstAttemptNumber && attempt < firstAttemptNumber + downstreamAttemptCount,
  )
  if (found === undefined) {
    out.note('late answer', { op, attempt })
    return
  }
  const [worker, task] = found
  const { inFlight } = task
  if (inFlight !== null) recordAttemptReply(memory, inFlight, attempt, now)
  if (result.outcome === 'ok') {
    task.downstreamResult = result
    finishIfComplete(memory, worker, task, now, out)
  } else if (inFlight?.number === attempt)
    finishTask(
      memory,
      worker,
      task,
      result.outcome === 'fail' && task.downstreamAttemptCount === 1 ? result : null,
      now,
      out,
    )
}

const handleTimeout = (
  memory: ServiceMemory,
  worker: string,
  task: ServiceTask,
  attempt: InFlightAttempt,
  now: number,
  out: Out,
): void => {
  recordAttemptTimeout(memory, attempt, now)
  memory.currentBackend = serverAfterTimeout(attempt.to, memory.currentBackend, memory.config.downstream)
  task.inFlight = null
  const next = scheduleRetry(memory, worker, task.downstreamAttemptCount - 1, out)
  if (next === 'now') callDownstream(memory, worker, task, now, out)
  else if (next !== 'after a pause') finishTask(memory, worker, task, null, now, out)
}

const handleTimer = (memory: ServiceMemory, timer: ServiceTimer, now: number, out: Out): void => {
  const worker = timerSuffix(timer)
  const task = memory.queue.working[worker]
  if (task === undefined) return
  if (timer.startsWith('work:')) finishProcessing(memory, worker, task, now, out)
  else if (timer.startsWith('extras:')) handleDependencyTimeout(memory, worker, task, now, out)
  else if (task.inFlight === null) callDownstream(memory, worker, task, now, out)
  else handleTimeout(memory, worker, task, task.inFlight, now, out)
}

const on = (
  { disk, memory }: ServiceState,
  event: NodeEvent<ServiceMessage, ServiceTimer, Partial<ServiceConfig>>,
  out: Out,
): void => {
  const { now } = event
  switch (event.type) {
    case 'message':
      if (event.message.t === 'answer' && memory.config.extras.includes(event.from))
        receiveDependencyReply(memory, event.from, event.message, now, out)
      else if (event.message.t === 'answer') receiveDownstreamReply(memory, event.message, now, out)
      else if (event.message.t === 'check') out.send(event.from, { t: 'healthy', round: event.message.round })
      else if (event.message.t === 'call')
        receiveCall(memory, { from: event.from, call: event.message, arrivedUs: now }, out)
      break
    case 'request':
      receiveCall(memory, { from: memory.self, call: callOf(event.request), arrivedUs: now }, out)
      break
    case 'timer':
      handleTimer(memory, event.timer, now, out)
      break
    case 'configured':
      memory.config = serviceOptions.withDefaults(event.config)
      if (memory.currentBackend === null || !memory.config.downstream.includes(memory.currentBackend))
        memory.currentBackend = memory.config.downstream[0] ?? null
      startWork(memory, now, out)
      break
    case 'started':
    case 'synced':
      break
    default:
      assertNever(event)
  }
  disk.attempts = memory.queue.attempts
  if (event.type !== 'synced') out.sync()
}

/**
 * A gateway or service that passes its callers' requests on to backends, with a pool of workers, timeouts and retries.
 * The top of this file has the details.
 */
export const middleTierService: Protocol<
  ServiceDisk,
  ServiceMemory,
  ServiceMessage,
  ServiceTimer,
  Partial<ServiceConfig>
> = {
  name: 'service',
  revision: 3,
  boot: (self, _peers, disk, partialConfig) => {
    const config = serviceOptions.withDefaults(partialConfig)
    return {
      disk: disk ?? { attempts: emptyAttemptHistory },
      memory: {
        self,
        config,
        queue: emptyWorkQueue(disk?.attempts),
        retry: createRetryState(config),
        currentBackend: config.downstream[0] ?? null,
        dependencyBreakers: {},
        callCount: 0,
        lastReadValues: {},
        freshUntilUs: {},
        omittedDependencies: [],
      },
    }
  },
  on,
  view: serviceView,
  details: serviceDetails,
  describe: describeServiceMessage,
  noteSentences: {
    ...retryNoteSentences,
    ...breakerNoteSentences,
    'leaves out': '{node} leaves out the part of {missing}',
  },
}

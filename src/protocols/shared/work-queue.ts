import { numberFact } from '../../kernel/facts.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { TimerRange } from '../../kernel/protocol.ts'
import { msToUs } from '../../kernel/time.ts'
import type { Fact } from '../../kernel/view.ts'
import { booleanOption, type ConfigOf, defineOptions, numberOption } from '../options.ts'
import {
  type AttemptHistory,
  emptyAttemptHistory,
  wasAccepted,
  wasRefused,
  withAccepted,
  withRefused,
} from './attempt-history.ts'
import type { Call } from './call.ts'

/**
 * Options for a pool of workers behind a queue, so that a server can be overloaded. A queued or running request takes
 * its time whether or not its caller still wants the reply. Retries add more such work, so a server can stay overloaded
 * after the trigger has gone: Bronson, Aghayev, Charapko and Zhu, "Metastable Failures in Distributed Systems", HotOS
 * 2021; Huang et al., "Metastable Failures in the Wild", OSDI 2022. The remedies, load shedding and dropping expired
 * requests, are from "Site Reliability Engineering", 2016, chapter 21.
 */
export const queueOptions = defineOptions({
  workers: numberOption({
    integer: true,
    min: 0,
    default: 0,
    doc: 'How many requests it works on at the same time; 0 for any number.',
  }),
  processingMs: numberOption({ min: 0, default: 0, doc: 'How long a worker takes to process a request.' }),
  processingMaxMs: numberOption({
    min: 0,
    default: 0,
    doc: 'If this is more than processingMs, the time that a request takes lies anywhere between the two.',
  }),
  queueLimit: numberOption({
    integer: true,
    min: 0,
    default: 0,
    doc: 'How many requests may wait for a worker; 0 for any number. A request that finds the queue full is lost.',
  }),
  loadShedding: booleanOption({
    default: false,
    doc: 'A request that finds the queue full is refused at once, not lost.',
  }),
  expireMs: numberOption({
    min: 0,
    default: 0,
    doc: 'A request that has queued for longer than this is not processed; 0 for no limit.',
  }),
})

type QueueConfig = ConfigOf<typeof queueOptions>

/** A call that has arrived at a server, to be handled by a worker. */
export type Job = { readonly from: NodeId; readonly call: Call; readonly arrivedUs: number }

/**
 * A server's queue and workers. `Task` is whatever the protocol keeps about a job in progress.
 *
 * - `waiting`: the jobs that no worker has started.
 * - `working`: the jobs in progress, keyed by worker number.
 * - `attempts`: which calls were accepted or refused, so that a duplicate is treated like its original.
 */
export type WorkQueue<Task> = { waiting: Job[]; working: { [worker: string]: Task }; attempts: AttemptHistory }

/** Creates an empty queue. After a crash, `attempts` restores the record of which calls were accepted or refused. */
export const emptyWorkQueue = <Task>(attempts: AttemptHistory = emptyAttemptHistory): WorkQueue<Task> => ({
  waiting: [],
  working: {},
  attempts,
})

/** Records that the server has rejected this attempt of a call, for any reason, so that it rejects duplicates too. */
export const markRefused = (queue: WorkQueue<unknown>, call: Call): void => {
  queue.attempts = withRefused(queue.attempts, call)
}

/**
 * Queues a job, unless the queue is full and no worker is idle. The job is then dropped without a reply (`lost`) or,
 * with `loadShedding`, `refused`. All copies of a refused call are refused, and no copy of an accepted call is. This
 * function sends no reply itself.
 */
export const enqueueJob = (queue: WorkQueue<unknown>, config: QueueConfig, job: Job): 'queued' | 'lost' | 'refused' => {
  const { attempts, waiting, working } = queue
  if (wasRefused(attempts, job.call)) return 'refused'
  const isFull = config.queueLimit > 0 && waiting.length >= config.queueLimit
  if (isFull && findIdleWorker(working, config.workers) === undefined) {
    // Drop a duplicate of an accepted call silently. A refusal would promise no effect, but the original may have one.
    if (!config.loadShedding || wasAccepted(attempts, job.call)) return 'lost'
    markRefused(queue, job.call)
    return 'refused'
  }
  queue.attempts = withAccepted(attempts, job.call)
  waiting.push(job)
  return 'queued'
}

/**
 * Finds the first worker number that is not a key of `working`, or undefined if all workers are busy. `workers` is the
 * size of the pool, or 0 for no limit.
 */
export const findIdleWorker = (
  working: { readonly [worker: string]: unknown },
  workers: number,
): string | undefined => {
  for (let worker = 0; workers === 0 || worker < workers; worker += 1)
    if (working[worker] === undefined) return String(worker)
  return undefined
}

/**
 * Dequeues the next job for an idle worker, if there is one, dropping any jobs that have waited longer than `expireMs`.
 * It does not mark the worker as busy in `working`.
 */
export const takeNextJob = (
  { waiting, working }: WorkQueue<unknown>,
  { workers, expireMs }: QueueConfig,
  now: number,
): { readonly worker: string; readonly job: Job } | undefined => {
  const worker = waiting.length === 0 ? undefined : findIdleWorker(working, workers)
  if (worker === undefined) return undefined
  let job = waiting.shift()
  while (job !== undefined && expireMs > 0 && now - job.arrivedUs > expireMs * 1000) job = waiting.shift()
  return job && { worker, job }
}

/** The range for the timer that ends the processing of a request. */
export const processingRange = ({ processingMs, processingMaxMs }: QueueConfig): TimerRange => ({
  minUs: msToUs(processingMs),
  maxUs: Math.round(Math.max(processingMs, processingMaxMs) * 1000),
})

/**
 * The lines on a server's card that show its queue length and busy workers. Empty if workers are unlimited and
 * `processingMs` is 0.
 */
export const queueFacts = (queue: WorkQueue<unknown>, config: QueueConfig): readonly Fact[] => {
  if (config.workers === 0 && config.processingMs === 0) return []
  const busy = Object.keys(queue.working).length
  const outOf = (limit: number): string => (limit > 0 ? `/${limit}` : '')
  return [
    numberFact('queue', queue.waiting.length, outOf(config.queueLimit)),
    numberFact('busy', busy, outOf(config.workers)),
  ]
}

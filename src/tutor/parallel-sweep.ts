import { EventEmitter, on } from 'node:events'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { parentPort, Worker, workerData } from 'node:worker_threads'
import { mergeStalenessTrialResults, type StalenessTrialResults } from '../lab/staleness/trials.ts'
import type { WarsModel } from '../lab/staleness/wars.ts'
import { createBatchRunner, type SweepWorkerJob } from '../lab/sweep/job.ts'
import { type LabSweepRequest, type LabSweepResults, mergeLabSweepResults } from '../lab/sweep/lab-runs.ts'

/**
 * The work that one message assigns to a worker thread: `count` consecutive repetitions of the job, starting at index
 * `first`. A repetition is one run of a lab in `sweepLabInParallel`, or one random sample in
 * `estimateStalenessInParallel`.
 */
interface Batch {
  readonly first: number
  readonly count: number
}

/**
 * The entry point of a worker thread for a sweep, which repeats a simulation many times with different random numbers.
 * Runs each batch that it receives, until it is terminated.
 */
export const runSweepWorker = (): void => {
  const runBatch = createBatchRunner(workerData as SweepWorkerJob)
  parentPort?.on('message', ({ first, count }: Batch) => parentPort?.postMessage(runBatch(first, count)))
}

/** Configures the worker threads of a parallel job. `threads` is the most that are started. */
export interface WorkerPoolOptions {
  readonly threads: number
  /** The path of the script that each worker thread runs. */
  readonly program: string
}

/** One thread for each core, each running netsplit's own executable. */
export const defaultWorkerPoolOptions = (): WorkerPoolOptions => ({
  threads: availableParallelism(),
  program: fileURLToPath(new URL('../bin/netsplit.js', import.meta.url)),
})

/** A sweep that repeats `job` `count` times with different random numbers, in batches of `batchSize`. */
interface BatchedSweep<Result> {
  readonly job: SweepWorkerJob
  readonly count: number
  readonly batchSize: number
  readonly merge: (a: Result, b: Result) => Result
}

/** Runs the batches on worker threads, and yields the merged result after each. Ends early if `signal` aborts. */
async function* runBatches<Result>(
  { job, count, batchSize, merge }: BatchedSweep<Result>,
  signal: AbortSignal,
  { threads, program }: WorkerPoolOptions,
): AsyncGenerator<Result> {
  const batchCount = Math.ceil(count / batchSize)
  const results = new EventEmitter()
  let dispatched = 0
  const workers = Array.from({ length: Math.min(batchCount, threads) }, () => {
    const worker = new Worker(program, { argv: ['sweep'], workerData: job })
    const dispatchNext = (): void => {
      const first = batchSize * dispatched++
      if (first < count) worker.postMessage({ first, count: Math.min(batchSize, count - first) } satisfies Batch)
    }
    worker.on('message', result => {
      dispatchNext()
      results.emit('part', result)
    })
    worker.on('error', error => results.emit('error', error))
    return { worker, dispatchNext }
  })
  // The workers keep every core busy, so this thread may be slow to send the next batch. Each worker therefore starts
  // with two.
  for (const { dispatchNext } of [...workers, ...workers]) dispatchNext()
  try {
    let merged: Result | undefined
    let done = 0
    for await (const [result] of on(results, 'part', { signal })) {
      merged = merged === undefined ? result : merge(merged, result)
      yield merged as Result
      if (++done === batchCount || signal.aborted) return
    }
  } catch (error) {
    if (!signal.aborted) throw error
  } finally {
    await Promise.all(workers.map(({ worker }) => worker.terminate()))
  }
}

/**
 * For `netsplit sweep staleness`: estimates how often a quorum store's reads are stale, by sampling `model` `count`
 * times from one seed. Yields the cumulative result after each batch. The final result does not depend on the number of
 * cores.
 */
export const estimateStalenessInParallel = (
  model: WarsModel,
  { seed, count }: { readonly seed: number; readonly count: number },
  signal: AbortSignal,
  pool = defaultWorkerPoolOptions(),
): AsyncGenerator<StalenessTrialResults> =>
  runBatches(
    { job: { kind: 'staleness-trials', model, seed }, count, batchSize: 100_000, merge: mergeStalenessTrialResults },
    signal,
    pool,
  )

/**
 * How many runs a worker thread is given at a time. The number is small so that the sweep's progress updates often,
 * because a worker reports only after finishing a whole batch. The exact value is not tuned.
 */
const LAB_RUNS_PER_BATCH = 5

/**
 * Runs a lab with `count` seeds on the worker threads of `pool`, and yields the cumulative result after each batch.
 * Ends early, without an error, if `signal` aborts.
 */
export const sweepLabInParallel = (
  { lab, inputs, count }: LabSweepRequest,
  signal: AbortSignal,
  pool = defaultWorkerPoolOptions(),
): AsyncGenerator<LabSweepResults> =>
  runBatches(
    {
      job: { kind: 'lab-runs', lab: lab.definition, inputs },
      count,
      batchSize: LAB_RUNS_PER_BATCH,
      merge: mergeLabSweepResults,
    },
    signal,
    pool,
  )

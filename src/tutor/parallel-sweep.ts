import { EventEmitter, on } from 'node:events'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { parentPort, Worker, workerData } from 'node:worker_threads'
import { mergeStalenessTrials, type StalenessTrials } from '../lab/staleness/trials.ts'
import type { WarsModel } from '../lab/staleness/wars.ts'
import { type LabRunResults, mergeRunResults, type SeedSweep } from '../lab/sweep/lab-runs.ts'
import { createBatchRunner, type SweepTask } from '../lab/sweep/task.ts'

/**
 * One worker's share of a sweep (the same simulation repeated many times): `count` repetitions, starting at index
 * `first`.
 */
interface Batch {
  readonly first: number
  readonly count: number
}

/**
 * The entry point of a worker thread for a sweep (the same work with many seeds). Runs each batch that it receives,
 * until it is terminated.
 */
export const runSweepWorker = (): void => {
  const runBatch = createBatchRunner(workerData as SweepTask)
  parentPort?.on('message', ({ first, count }: Batch) => parentPort?.postMessage(runBatch(first, count)))
}

/** The worker threads of a sweep. `threads` is the most that are started. */
export interface WorkerPoolOptions {
  readonly threads: number
  /** The path of the script that each worker thread runs. */
  readonly program: string
}

/** One thread for each core, each running netsplit's own executable. */
export const defaultPoolOptions = (): WorkerPoolOptions => ({
  threads: availableParallelism(),
  program: fileURLToPath(new URL('../bin/netsplit.js', import.meta.url)),
})

/** A task to run `count` times, in batches. */
interface BatchedWork<Result> {
  readonly task: SweepTask
  readonly count: number
  readonly batchSize: number
  readonly merge: (a: Result, b: Result) => Result
}

/**
 * Distributes the batches over worker threads, and yields the merged result after each one, until all are done or
 * `signal` aborts.
 */
async function* runBatches<Result>(
  { task, count, batchSize, merge }: BatchedWork<Result>,
  signal: AbortSignal,
  { threads, program }: WorkerPoolOptions,
): AsyncGenerator<Result> {
  const batchCount = Math.ceil(count / batchSize)
  const results = new EventEmitter()
  let dispatched = 0
  const workers = Array.from({ length: Math.min(batchCount, threads) }, () => {
    const worker = new Worker(program, { argv: ['sweep'], workerData: task })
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
  // Each worker gets a second batch in advance, so that it does not sit idle while this thread waits for a core.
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
 * Simulates `count` trials of a quorum store on all cores, to estimate how often reads are stale, and yields the
 * cumulative result after each batch. The final result does not depend on the number of cores.
 */
export const sweepTrials = (
  model: WarsModel,
  { seed, count }: { readonly seed: number; readonly count: number },
  signal: AbortSignal,
  pool = defaultPoolOptions(),
): AsyncGenerator<StalenessTrials> =>
  runBatches(
    { task: { kind: 'trials', model, seed }, count, batchSize: 100_000, merge: mergeStalenessTrials },
    signal,
    pool,
  )

/**
 * Runs a lab with `count` seeds on all cores, and yields the cumulative result after each batch. Ends early, without an
 * error, if `signal` aborts.
 */
export const sweepRuns = (
  { lab, inputs, count }: SeedSweep,
  signal: AbortSignal,
  pool = defaultPoolOptions(),
): AsyncGenerator<LabRunResults> =>
  runBatches(
    { task: { kind: 'runs', lab: lab.definition, inputs }, count, batchSize: 5, merge: mergeRunResults },
    signal,
    pool,
  )

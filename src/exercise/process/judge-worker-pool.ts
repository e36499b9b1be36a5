import { type ChildProcess, spawn } from 'node:child_process'
import type { JudgeWorkers } from '../judge/judge.ts'
import type { JudgeJob } from './job.ts'

/** A worker's report on one run. It has no details of a failure, so the judge repeats a failing run itself. */
interface JudgeWorkerResult {
  readonly runIndex: number
  /** The run's approximate computing cost, measured in simulated events, or null if the run failed. */
  readonly costInEvents: number | null
}

/** What a worker sends to the pool: `ready` once it has started, and then a result for each run. */
export type JudgeWorkerMessage = 'ready' | JudgeWorkerResult

/**
 * A worker is given only runs whose index is at least this far beyond the judge's current run, so that the judge seldom
 * waits for a worker. The number is a rough choice.
 */
const MIN_RUNS_AHEAD = 6
/** The number of runs queued at each worker, so that a worker does not have to wait for its next run. */
const QUEUED_RUNS = 3

/**
 * Child processes that help the judge to find a failing run, by trying upcoming runs in parallel. The judge skips any
 * run that has passed in a worker, and executes all other runs itself, in order. The verdict therefore does not depend
 * on how many workers there are, or on whether a worker dies.
 */
export class JudgeWorkerPool implements JudgeWorkers {
  readonly #job: JudgeJob & { kind: 'judge' }
  readonly #count: number
  readonly #children: ChildProcess[] = []
  /**
   * The pending result of each run that was given to a worker, by run index. Resolves to the run's `costInEvents`, or
   * to null if the judge must execute the run itself because the run failed or the worker died.
   */
  readonly #assignedRuns = new Map<number, Promise<number | null>>()
  #judgeRunIndex = 0
  #lastAssignedIndex = 0

  constructor(job: JudgeJob & { kind: 'judge' }, count: number) {
    this.#job = job
    this.#count = count
  }

  start(): void {
    while (this.#children.length < this.#count) this.#children.push(this.#spawn())
  }

  stop(): void {
    for (const child of this.#children) child.kill('SIGKILL')
  }

  advanceTo(runIndex: number): void {
    this.#judgeRunIndex = runIndex
  }

  async costOfPassingRun(runIndex: number): Promise<number | null> {
    return (await this.#assignedRuns.get(runIndex)) ?? null
  }

  /**
   * Returns the index of the next run to give to a worker. Stays at least `MIN_RUNS_AHEAD` runs ahead of the judge, so
   * that the worker has time to finish before the judge needs the result.
   */
  #assignNextRun(): number {
    this.#lastAssignedIndex = Math.max(this.#lastAssignedIndex + 1, this.#judgeRunIndex + MIN_RUNS_AHEAD)
    // Leave an equal share of the runs for the judge to execute itself: with three workers, every fourth run.
    if (this.#lastAssignedIndex % (this.#count + 1) === 0) this.#lastAssignedIndex++
    return this.#lastAssignedIndex
  }

  #spawn(): ChildProcess {
    const child = spawn(process.execPath, [...process.execArgv, process.argv[1]!], {
      stdio: ['pipe', 'ignore', 'ignore', 'ipc'],
      windowsHide: true,
    })
    const pending = new Map<number, (costInEvents: number | null) => void>()
    const giveUp = (): void => {
      for (const resolve of pending.values()) resolve(null)
    }
    child.on('error', giveUp).on('exit', giveUp)
    child.on('message', (message: JudgeWorkerMessage) => {
      if (message !== 'ready') {
        pending.get(message.runIndex)?.(message.costInEvents)
        pending.delete(message.runIndex)
      }
      while (pending.size < QUEUED_RUNS && child.connected && !child.killed) {
        const next = this.#assignNextRun()
        if (next >= this.#job.runs) return
        this.#assignedRuns.set(next, new Promise(resolve => pending.set(next, resolve)))
        child.send(next)
      }
    })
    child.stdin?.on('error', giveUp).end(JSON.stringify({ ...this.#job, kind: 'worker' } satisfies JudgeJob))
    return child
  }
}

import { type ChildProcess, spawn } from 'node:child_process'
import type { SearchWorkers } from '../judge/judge.ts'
import type { JudgeJob } from './job.ts'

/**
 * What a worker reports about one run in the search for a failing run. `costInEvents` is null if the run failed, and
 * the judge then repeats the run itself.
 */
export interface SearchWorkerResult {
  readonly index: number
  readonly costInEvents: number | null
}

/**
 * A worker takes only runs whose index is at least this far beyond the judge's current run, so that the judge seldom
 * waits for a result.
 */
const MIN_RUNS_AHEAD = 6
/** The number of runs queued at each worker, so that it does not have to wait for the judge. */
const QUEUED_RUNS = 3

/**
 * Child processes that try upcoming runs in parallel with the judge. A worker can only spare the judge a run that
 * passes. The judge makes all remaining runs itself, in order, so the verdict does not depend on the number of workers
 * or on whether one dies.
 */
export class SearchWorkerPool implements SearchWorkers {
  readonly #job: JudgeJob & { kind: 'judge' }
  readonly #count: number
  readonly #children: ChildProcess[] = []
  /**
   * The cost of each run that has been assigned to a worker, by index. A promise resolves to null if the run fails or
   * the worker dies.
   */
  readonly #assignedRuns = new Map<number, Promise<number | null>>()
  #judgeIndex = 0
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

  async costOfPassingRun(index: number): Promise<number | null> {
    this.#judgeIndex = index
    return (await this.#assignedRuns.get(index)) ?? null
  }

  /**
   * Picks the index of a worker's next run. One run in every `#count + 1` is left to the judge, which has a core too.
   */
  #assignNextRun(): number {
    this.#lastAssignedIndex = Math.max(this.#lastAssignedIndex + 1, this.#judgeIndex + MIN_RUNS_AHEAD)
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
    // The first message has no index and only signals that the worker is ready.
    child.on('message', ({ index, costInEvents }: SearchWorkerResult) => {
      pending.get(index)?.(costInEvents)
      pending.delete(index)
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

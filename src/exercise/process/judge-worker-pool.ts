import { type ChildProcess, spawn } from 'node:child_process'
import { type Coverage, prerequisiteRunCountOf } from '../judge/coverage.ts'
import type { JudgeWorkers } from '../judge/judge.ts'
import type { NemesisChoice } from '../run/faults/nemesis-driver.ts'
import type { JudgeJob } from './job.ts'

/** A result has no details of a failure, so the judge repeats a failing run itself. */
interface JudgeWorkerResult {
  readonly runIndex: number
  /** Null if the run failed. */
  readonly costInEvents: number | null
  readonly choices: readonly NemesisChoice[]
}

export interface JudgeWorkerTask {
  readonly runIndex: number
  /** The choices in the runs that this one depends on, by run index, unless an earlier task has brought them. */
  readonly earlierChoices: readonly (readonly [number, readonly NemesisChoice[]])[]
}

export type JudgeWorkerMessage = 'ready' | JudgeWorkerResult

/** Workers stay this far ahead of the judge, so that it seldom waits for one. A rough choice. */
const MIN_RUNS_AHEAD = 6
const QUEUED_RUNS = 3

/**
 * Child processes that help the judge to find a failing run, by trying upcoming runs in parallel. The judge skips any
 * run that has passed in a worker, and executes all other runs itself, in order. The verdict therefore does not depend
 * on how many workers there are, or on whether a worker dies.
 */
export class JudgeWorkerPool implements JudgeWorkers {
  readonly #job: JudgeJob & { kind: 'judge' }
  readonly #count: number
  readonly #coverage: Coverage
  readonly #refills: (() => void)[] = []
  readonly #children: ChildProcess[] = []
  /** Each resolves to the run's `costInEvents`, or to null if the run failed or the worker died. */
  readonly #assignedRuns = new Map<number, Promise<number | null>>()
  #judgeRunIndex = 0
  #lastAssignedIndex = 0

  constructor(job: JudgeJob & { kind: 'judge' }, count: number, coverage: Coverage) {
    this.#coverage = coverage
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
    for (const refill of this.#refills) refill()
  }

  async costOfPassingRun(runIndex: number): Promise<number | null> {
    return (await this.#assignedRuns.get(runIndex)) ?? null
  }

  /** Null if no run is left, or if the next one depends on a run that the judge has not got to. */
  #assignNextRun(): number | null {
    let next = Math.max(this.#lastAssignedIndex + 1, this.#judgeRunIndex + MIN_RUNS_AHEAD)
    // Leave an equal share of the runs for the judge to execute itself: with three workers, every fourth run.
    if (next % (this.#count + 1) === 0) next++
    if (next >= this.#job.runs || prerequisiteRunCountOf(next) > this.#judgeRunIndex) return null
    this.#lastAssignedIndex = next
    return next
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
    let sentRunCount = 0
    const refill = (): void => {
      while (pending.size < QUEUED_RUNS && child.connected && !child.killed) {
        const next = this.#assignNextRun()
        if (next === null) return
        this.#assignedRuns.set(next, new Promise(resolve => pending.set(next, resolve)))
        const runCount = prerequisiteRunCountOf(next)
        const earlierChoices = [...this.#coverage.choicesByRun].filter(
          ([index]) => index >= sentRunCount && index < runCount,
        )
        sentRunCount = runCount
        child.send({ runIndex: next, earlierChoices } satisfies JudgeWorkerTask)
      }
    }
    child.on('message', (message: JudgeWorkerMessage) => {
      if (child.killed) return
      if (message === 'ready') this.#refills.push(refill)
      else {
        this.#coverage.add(message.runIndex, message.choices)
        pending.get(message.runIndex)?.(message.costInEvents)
        pending.delete(message.runIndex)
      }
      refill()
    })
    child.stdin?.on('error', giveUp).end(JSON.stringify({ ...this.#job, kind: 'worker' } satisfies JudgeJob))
    return child
  }
}

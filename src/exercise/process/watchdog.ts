import { Worker } from 'node:worker_threads'
import { WATCHDOG_MEMORY_INDEXES } from '../code/execution-monitor.ts'
import { type JudgeJobReport, MAX_JUDGE_MEMORY_MB, OUT_OF_MEMORY_MESSAGE } from './job.ts'

const LIMITS = {
  indexes: WATCHDOG_MEMORY_INDEXES,
  bytes: MAX_JUDGE_MEMORY_MB * 2 ** 20,
  outOfMemory: OUT_OF_MEMORY_MESSAGE,
  /**
   * The CPU time allowed between two calls of `ExecutionMonitor.heartbeat`, which is called whenever simulated time
   * reaches a new second. The limit is on CPU time, so that a solution does not fail because the computer is busy or
   * asleep.
   */
  cpuUs: 3e6,
}

/**
 * The code of the watchdog's thread. It checks the process at short intervals, and kills it if it has exceeded one of
 * the `limits` or lost its parent.
 *
 * The thread evaluates this function's source text, so the function must not refer to anything else in this file.
 */
const watch = (fs: typeof import('node:fs'), sharedMemory: Int32Array, file: string, limits: typeof LIMITS): void => {
  const parent = process.ppid
  let last = { beat: -1, usage: process.cpuUsage() }
  const stop = (text: string): void => {
    const line = Atomics.load(sharedMemory, limits.indexes.line) || null
    const report: Partial<JudgeJobReport> = { status: 'failed', codeError: { file, line, text } }
    try {
      fs.writeFileSync(1, `\n${JSON.stringify(report)}\n`)
    } finally {
      process.kill(process.pid, 'SIGKILL')
    }
  }
  setInterval(() => {
    const beat = Atomics.load(sharedMemory, limits.indexes.beat)
    if (beat !== last.beat) last = { beat, usage: process.cpuUsage() }
    const { user, system } = process.cpuUsage(last.usage)
    // The parent has changed, so the process that wanted this job has died.
    if (process.ppid !== parent) process.kill(process.pid, 'SIGKILL')
    if (process.memoryUsage.rss() > limits.bytes) stop(limits.outOfMemory)
    if (user + system > limits.cpuUs) stop('The code hangs; look for an endless loop or a very slow operation.')
  }, 20)
}

/**
 * Starts a thread that kills this process if the process hangs, uses too much memory or loses its parent. Before
 * killing for a hang or for memory, the thread prints an error to standard output, with `solutionFile` as the error's
 * location.
 *
 * Returns shared memory, in which `ExecutionMonitor` must write heartbeats to show that the process is not hanging. The
 * thread is needed because the monitor cannot interrupt a built-in, such as a slow regular expression.
 */
export const startWatchdog = (solutionFile: string): Int32Array => {
  const byteCount = Object.keys(WATCHDOG_MEMORY_INDEXES).length * Int32Array.BYTES_PER_ELEMENT
  const sharedMemory = new Int32Array(new SharedArrayBuffer(byteCount))
  const code = `(${watch})(require('node:fs'), ...require('node:worker_threads').workerData)`
  // Pass `stdout: true` and `stderr: true` to give the thread its own streams. Otherwise, Node.js would make this
  // process's standard output non-blocking, and large synchronous writes could fail with EAGAIN.
  new Worker(code, { eval: true, workerData: [sharedMemory, solutionFile, LIMITS], stdout: true, stderr: true }).unref()
  return sharedMemory
}

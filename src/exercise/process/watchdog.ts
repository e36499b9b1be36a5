import { Worker } from 'node:worker_threads'
import { WATCHDOG_MEMORY_INDEXES } from '../code/execution-monitor.ts'
import type { JudgeJobReport } from './job.ts'
import { HANG_MESSAGE, MAX_JUDGE_MEMORY_MB, OUT_OF_MEMORY_MESSAGE } from './limits.ts'

const LIMITS = {
  indexes: WATCHDOG_MEMORY_INDEXES,
  bytes: MAX_JUDGE_MEMORY_MB * 2 ** 20,
  hang: HANG_MESSAGE,
  outOfMemory: OUT_OF_MEMORY_MESSAGE,
  /**
   * The CPU time allowed between two heartbeats. Wall time would fail a solution when the computer is busy or asleep.
   */
  cpuUs: 3e6,
}

/** The thread evaluates this function's source text, so it must not refer to anything else in this file. */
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
    if (user + system > limits.cpuUs) stop(limits.hang)
  }, 20)
}

/**
 * Returns the shared memory for `ExecutionMonitor`'s heartbeats. The watchdog needs a thread, because the monitor
 * cannot interrupt a built-in, such as a slow regular expression.
 */
export const startWatchdog = (solutionFile: string): Int32Array => {
  const byteCount = Object.keys(WATCHDOG_MEMORY_INDEXES).length * Int32Array.BYTES_PER_ELEMENT
  const sharedMemory = new Int32Array(new SharedArrayBuffer(byteCount))
  const code = `(${watch})(require('node:fs'), ...require('node:worker_threads').workerData)`
  // Without streams of its own, the thread would make this process's standard output non-blocking, and large
  // synchronous writes could fail with EAGAIN.
  new Worker(code, { eval: true, workerData: [sharedMemory, solutionFile, LIMITS], stdout: true, stderr: true }).unref()
  return sharedMemory
}

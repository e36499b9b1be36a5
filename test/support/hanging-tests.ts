import { appendFileSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'

// A test in an endless loop can neither time out nor report. So each process writes to a file what it is about to run,
// and the main process reads those files.

const SUSPICIOUS_MS = 90_000

/** It appends, because replacing the file makes some file systems wait for the disk before every test. */
export const noteRunning = (folder: string, name: string, nowMs: number): void =>
  appendFileSync(join(folder, `${process.pid}`), `\n${JSON.stringify({ name, sinceMs: nowMs })}`)

export const noteIdle = (folder: string): void => rmSync(join(folder, `${process.pid}`), { force: true })

/** Names each test once. */
export const takeOverdueTests = (folder: string, nowMs: number): readonly string[] =>
  readdirSync(folder).flatMap(pid => {
    try {
      const { name, sinceMs } = JSON.parse(readFileSync(join(folder, pid), 'utf8').split('\n').at(-1))
      if (nowMs - sinceMs < SUSPICIOUS_MS) return []
      rmSync(join(folder, pid))
      process.kill(Number(pid), 0)
      return `still running after ${Math.round((nowMs - sinceMs) / 1000)} s, in process ${pid}: ${name}`
    } catch {
      // The process is in the middle of a line, or has ended as after `vitest list`, so it does not hang.
      return []
    }
  })

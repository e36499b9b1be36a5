import { replaceUnprintable } from '../format.ts'

export class HistoryFileError extends Error {
  /** `cli/run-cli.ts` recognises the error by this name, because `instanceof` would make it load this module. */
  override readonly name = 'HistoryFileError'
  readonly file: string
  /** Counted from 1; undefined if the problem is with the whole file. */
  readonly line: number | undefined
  /** What is wrong, and what would be right. */
  readonly reason: string

  constructor(file: string, line: number | undefined, reason: string) {
    super(`${replaceUnprintable(file)}${line === undefined ? '' : `:${line}`}: ${reason}`)
    this.file = file
    this.line = line
    this.reason = reason
  }
}

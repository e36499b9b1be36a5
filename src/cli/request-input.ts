import type { ScheduledCommand } from '../lab/language/command.ts'
import { formatCommand } from '../lab/language/command-text.ts'
import { requestInputError } from '../lab/language/request-input.ts'
import { quoted, UsageError } from './usage-error.ts'

/**
 * The stores and the checkers read a malformed `cas` or `txn` differently, which could show a false violation. The
 * script parser accepts it, because stored labs and run codes with such a command must still open.
 */
export const requireWellFormedRequests = (commands: readonly ScheduledCommand[]): void => {
  for (const { do: command } of commands) {
    if (command.verb !== 'request') continue
    const error = requestInputError(command.kind, command.value ?? null)
    if (error !== undefined) throw new UsageError(`in ${quoted(formatCommand(command))}, ${error}`)
  }
}

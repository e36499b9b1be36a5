import { formatWithOptions, inspect, types } from 'node:util'
import type { ExecutionMonitor } from './execution-monitor.ts'

const OPTIONS = { customInspect: false }

/**
 * Never runs the learner's code. The judge runs a scenario twice and formats values only the second time, so a
 * `toString` that throws or has side effects would make the two runs differ.
 */
export const formatConsoleArguments = (monitor: ExecutionMonitor, values: readonly unknown[]): string => {
  const errorToNameAndMessage = (value: unknown): unknown => (types.isNativeError(value) ? `${value}` : value)
  const formatted = monitor.withCodeBlocked(() => formatWithOptions(OPTIONS, ...values.map(errorToNameAndMessage)))
  if (formatted !== undefined) return formatted
  // Formatting has thrown, usually because `%s` tried to call the learner's own `toString`.
  const formatValue = (value: unknown): string =>
    typeof value === 'string' ? value : (monitor.withCodeBlocked(() => inspect(value, OPTIONS)) ?? '[object]')
  return values.map(formatValue).join(' ')
}

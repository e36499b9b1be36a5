import { formatWithOptions, inspect, types } from 'node:util'
import type { ExecutionMonitor } from './execution-monitor.ts'

const OPTIONS = { customInspect: false }

/**
 * Formats the arguments of `console.log` or `machine.show` without running any of the learner's code, such as a custom
 * `toString`.
 *
 * Running that code is unsafe because the judge runs a scenario twice, and formats values only the second time, while
 * recording. A `toString` that throws or has side effects would make the two runs differ.
 */
export const formatConsoleArguments = (monitor: ExecutionMonitor, values: readonly unknown[]): string => {
  const errorToNameAndMessage = (value: unknown): unknown => (types.isNativeError(value) ? `${value}` : value)
  // `formatted` is undefined if formatting throws or tries to call the learner's code.
  const formatted = monitor.withCodeBlocked(() => formatWithOptions(OPTIONS, ...values.map(errorToNameAndMessage)))
  if (formatted !== undefined) return formatted
  // Fall back to inspecting each value separately. Formatting has thrown, usually because it tried to call the
  // learner's code, as `%s` does for an object with its own `toString`.
  const formatValue = (value: unknown): string =>
    typeof value === 'string' ? value : (monitor.withCodeBlocked(() => inspect(value, OPTIONS)) ?? '[object]')
  return values.map(formatValue).join(' ')
}

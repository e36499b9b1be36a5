import { formatWithOptions, inspect, types } from 'node:util'
import type { ExecutionMonitor } from './execution-monitor.ts'

const OPTIONS = { customInspect: false }

/**
 * Formats the arguments of `console.log` or `machine.show` without running any of the learner's code. If that code
 * would be needed, as when `%s` calls an object's own `toString`, the values go through `util.inspect` instead. A value
 * for which that fails too becomes `[object]`.
 *
 * The judge formats values only in the rerun that it records for the learner. A `toString` that throws or has side
 * effects would make that rerun differ from the judged run.
 */
export const formatConsoleArguments = (monitor: ExecutionMonitor, values: readonly unknown[]): string => {
  const withoutStack = (value: unknown): unknown => (types.isNativeError(value) ? `${value}` : value)
  const formatValue = (value: unknown): string =>
    typeof value === 'string' ? value : (monitor.withCodeBlocked(() => inspect(value, OPTIONS)) ?? '[object]')
  return (
    monitor.withCodeBlocked(() => formatWithOptions(OPTIONS, ...values.map(withoutStack))) ??
    values.map(formatValue).join(' ')
  )
}

import { createHash } from 'node:crypto'
import type { TraceEvent } from '../../src/kernel/trace.ts'

/**
 * Covers what kind of event happened where and when, and no wording. It tells runs apart that have the same history,
 * such as those without clients. The released digests were made this way, so it cannot change.
 */
export const traceDigest = (trace: readonly TraceEvent[]) => {
  const rows = trace.map(({ atUs, cause }) => [atUs, cause.type, 'node' in cause ? cause.node : null])
  return createHash('sha256').update(JSON.stringify(rows)).digest('hex').slice(0, 8)
}

import { canonicalJson } from '../../kernel/json.ts'
import { isRead } from '../../kernel/operation.ts'
import {
  describeOperation,
  formatHistoryValue,
  formatNodeId,
  sanitizeAndElideMiddle,
  secondsFormat,
} from '../format.ts'
import { createWriteFateDetector } from './write-fate.ts'
import { jsonTextWrittenBy } from './written-values.ts'

/**
 * How many of the latest operations are searched for the write that a read saw. The limit bounds the work for each
 * read, and a dirty read of an older write goes unnoticed.
 */
const MAX_OPERATIONS_SEARCHED = 200

/** Detects a read that returned a value that was later rolled back. */
export const dirtyReadDetector = createWriteFateDetector({
  name: 'dirty-read',
  definition:
    'A read returned a value that was later rolled back: in the end, no live replica holds that write or a value derived from it.',
  fateToReport: 'lost',
  writesToTrack: (op, context) => {
    if (op.outcome !== 'ok' || !isRead(op) || op.output === null) return []
    const value = canonicalJson(op.output)
    // Find the write that produced the value, even if it failed. `jsonTextWrittenBy` ignores failed writes, so each
    // candidate is passed with the outcome `unknown`.
    const writes = context.history
      .slice(-MAX_OPERATIONS_SEARCHED)
      .filter(
        candidate => candidate.key === op.key && jsonTextWrittenBy({ ...candidate, outcome: 'unknown' }) === value,
      )
    const [write] = writes
    if (write === undefined || writes.length > 1) return []
    return [
      {
        key: write.key,
        writeId: write.id,
        reportedOpId: op.id,
        client: op.client,
        writeInvokedUs: write.invokedUs,
        reportedOpEndedUs: op.returnedUs ?? op.invokedUs,
      },
    ]
  },
  describe: ({ writeId, reportedOpId, key, client, reportedOpEndedUs }, context) => {
    const read = context.history.findLast(candidate => candidate.id === reportedOpId)
    const write = context.history.findLast(candidate => candidate.id === writeId)
    const from =
      write === undefined
        ? ''
        : ` ${formatNodeId(write.client)} ${describeOperation(write)}, but no live replica still holds that or a value derived from it.`
    return `${formatNodeId(client)} read ${sanitizeAndElideMiddle(key)}=${formatHistoryValue(read?.output)} ${secondsFormat.at(reportedOpEndedUs)}.${from}`
  },
})

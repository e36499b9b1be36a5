import { canonicalJson } from '../../kernel/json.ts'
import { isRead } from '../../kernel/operation.ts'
import { describeOperation, formatValue, sanitizeAndElide, secondsFormat, toDisplayName } from '../format.ts'
import { valueWrittenBy } from './run-notes.ts'
import { createWriteOutcomeDetector } from './write-outcomes.ts'

/**
 * How many of the latest operations are searched for the write that a read saw. The limit bounds the work for each
 * read, and a dirty read of an older write goes unnoticed.
 */
const MAX_OPERATIONS_SEARCHED = 200

/** Detects a read that returned a value that was later rolled back. */
export const dirtyReadDetector = createWriteOutcomeDetector({
  name: 'dirty-read',
  definition:
    'A read returned a value that was later rolled back: in the end, no live replica holds that write or a value derived from it.',
  fateToReport: 'lost',
  writesToTrack: (op, context) => {
    if (op.outcome !== 'ok' || !isRead(op) || op.output === null) return []
    const value = canonicalJson(op.output)
    // Find the write that produced the value, even if it failed. `valueWrittenBy` ignores failed writes, so each
    // candidate is passed with the outcome `unknown`.
    const sources = context.history
      .slice(-MAX_OPERATIONS_SEARCHED)
      .filter(candidate => candidate.key === op.key && valueWrittenBy({ ...candidate, outcome: 'unknown' }) === value)
    const [source] = sources
    if (source === undefined || sources.length > 1) return []
    const { key, invokedUs } = source
    return [
      {
        key,
        write: source.id,
        clientOp: op.id,
        client: op.client,
        invokedUs,
        clientOpEndedUs: op.returnedUs ?? op.invokedUs,
      },
    ]
  },
  describe: ({ write, clientOp, key, client, clientOpEndedUs }, context) => {
    const read = context.history.findLast(candidate => candidate.id === clientOp)
    const source = context.history.findLast(candidate => candidate.id === write)
    const from =
      source === undefined
        ? ''
        : ` ${toDisplayName(source.client)} ${describeOperation(source)}, but no live replica still holds that or a value derived from it.`
    return `${toDisplayName(client)} read ${sanitizeAndElide(key)}=${formatValue(read?.output)} ${secondsFormat.at(clientOpEndedUs)}.${from}`
  },
})

import { describeOperation, formatNodeId, sanitizeAndElideMiddle, secondsFormat } from '../format.ts'
import { createWriteFateDetector, trackedWritesOf } from './write-fate.ts'

/**
 * Detects a write that was never acknowledged, although a live replica holds its value or a value derived from it. The
 * finding appears once the replicas have had time to settle, and stays tentative until the run ends.
 */
export const unackedButKeptDetector = createWriteFateDetector({
  name: 'unacked-but-kept',
  definition:
    'A write was never acknowledged (it got no answer, or was even refused), yet in the end live replicas hold it or a value derived from it.',
  fateToReport: 'kept',
  writesToTrack: op => (op.outcome === 'ok' ? [] : trackedWritesOf(op)),
  describe: ({ writeId, key, client, reportedOpEndedUs }, context) => {
    const op = context.history.findLast(candidate => candidate.id === writeId)
    const outcomeText =
      op?.outcome === 'fail' ? `was refused ${secondsFormat.at(reportedOpEndedUs)}` : 'never learned the outcome'
    const requestText =
      op === undefined ? 'asked to write' : describeOperation({ ...op, outcome: 'unknown', reason: '' })
    return `${formatNodeId(client)} ${requestText} (${sanitizeAndElideMiddle(key)}) and ${outcomeText}. The live replicas hold it anyway.`
  },
})

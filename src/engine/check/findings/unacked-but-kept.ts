import { describeOperation, formatNodeId, SECONDS_TIME_FORMAT, sanitizeAndElideMiddle } from '../format.ts'
import { createWriteSurvivalDetector, trackedWritesOf } from './write-survival-detector.ts'

export const unackedButKeptDetector = createWriteSurvivalDetector({
  name: 'unacked-but-kept',
  definition:
    'A write was never acknowledged (it got no answer, or was even refused), yet in the end live replicas hold it or a value derived from it.',
  reportIf: 'kept',
  writesToTrack: op => (op.outcome === 'ok' ? [] : trackedWritesOf(op)),
  describe: ({ writeId, key, affectedOp }, context) => {
    const op = context.history.findLast(candidate => candidate.id === writeId)
    const outcomeText =
      op?.outcome === 'fail' ? `was refused ${SECONDS_TIME_FORMAT.at(affectedOp.endedUs)}` : 'never learned the outcome'
    // With its real outcome, a refused write would be described as "wrote 1" instead of "asked to write 1".
    const requestText = op === undefined ? 'asked to write' : describeOperation({ ...op, outcome: 'unknown' })
    return `${formatNodeId(affectedOp.client)} ${requestText} (${sanitizeAndElideMiddle(key)}) and ${outcomeText}. The live replicas hold it anyway.`
  },
})

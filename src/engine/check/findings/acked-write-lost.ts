import { describeOperation, formatNodeId, SECONDS_TIME_FORMAT, sanitizeAndElideMiddle } from '../format.ts'
import { createWriteSurvivalDetector, trackedWritesOf } from './write-survival-detector.ts'

export const ackedWriteLostDetector = createWriteSurvivalDetector({
  name: 'acked-write-lost',
  definition:
    'A write was acknowledged, but after all faults had ended and the system had settled, no live replica held it or a value derived from it.',
  reportIf: 'lost',
  writesToTrack: (op, context) => {
    const meaning = context.meaningOf ? context.meaningOf(op) : op
    if (meaning?.outcome !== 'ok') return []
    const wasConfirmedByStore = context.speaksForStore?.(op.servedBy ?? op.client) ?? false
    return trackedWritesOf(meaning).map(write => ({ wasConfirmedByStore, ...write }))
  },
  describe: ({ writeId, key, affectedOp }, context) => {
    const op = context.history.findLast(candidate => candidate.id === writeId)
    return `${formatNodeId(affectedOp.client)} ${op === undefined ? 'wrote' : describeOperation(op)} (${sanitizeAndElideMiddle(key)}) and got an OK ${SECONDS_TIME_FORMAT.at(affectedOp.endedUs)}. ${SECONDS_TIME_FORMAT.at(context.nowUs).replace('at', 'At')} no live replica holds it or a value derived from it.`
  },
})

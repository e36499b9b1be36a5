import { describeOperation, formatNodeId, sanitizeAndElideMiddle, secondsFormat } from '../format.ts'
import { createWriteFateDetector, trackedWritesOf } from './write-fate.ts'

/** Detects an acknowledged write that is lost: in the end, no server that is up holds it or a value derived from it. */
export const ackedWriteLostDetector = createWriteFateDetector({
  name: 'acked-write-lost',
  definition:
    'A write was acknowledged, but after all faults had ended and the system had settled, no live replica held it or a value derived from it.',
  fateToReport: 'lost',
  writesToTrack: op => (op.outcome === 'ok' ? trackedWritesOf(op) : []),
  describe: ({ writeId, key, client, reportedOpEndedUs }, context) => {
    const op = context.history.findLast(candidate => candidate.id === writeId)
    return `${formatNodeId(client)} ${op === undefined ? 'wrote' : describeOperation(op)} (${sanitizeAndElideMiddle(key)}) and got an OK ${secondsFormat.at(reportedOpEndedUs)}. A${secondsFormat.at(context.nowUs).slice(1)} no live replica holds it or a value derived from it.`
  },
})

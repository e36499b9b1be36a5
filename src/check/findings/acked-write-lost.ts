import { describeOperation, timeInSeconds, toDisplayName, toShortText } from '../format.ts'
import { createWriteOutcomeDetector, trackedWritesOf } from './write-outcomes.ts'

/** Detects a write that was acknowledged with ok, but that no copy on a server that is up reflects in the end. */
export const ackedWriteLostDetector = createWriteOutcomeDetector({
  name: 'acked-write-lost',
  definition:
    'A write was acknowledged, but after all faults had ended and the system had settled, no live replica held it or a value derived from it.',
  fateToReport: 'lost',
  writesToTrack: op => (op.outcome === 'ok' ? trackedWritesOf(op) : []),
  describe: ({ write, key, client, closedUs }, context) => {
    const op = context.history.findLast(candidate => candidate.id === write)
    return `${toDisplayName(client)} ${op === undefined ? 'wrote' : describeOperation(op)} (${toShortText(key)}) and got an OK ${timeInSeconds.at(closedUs)}. A${timeInSeconds.at(context.nowUs).slice(1)} no live replica holds it or a value derived from it.`
  },
})

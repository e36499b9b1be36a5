import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'
import type { Detector } from '../finding.ts'
import { formatNodeId, SECONDS_TIME_FORMAT } from '../format.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'

export const falseSuspicionDetector: Detector<FindingList> = {
  name: 'false-suspicion',
  definition:
    'A node suspected another that was still running: from outside, a slow or partitioned node looks the same as a crashed one.',
  initial: NO_FINDINGS,
  observe(state, event, context) {
    let findings = state
    for (const effect of event.effects) {
      if (effect.type !== 'note' || effect.text !== NOTE_TEXTS.suspect) continue
      const suspect = (effect.data as { readonly node?: Json } | null)?.node
      if (typeof suspect !== 'string' || context.status(suspect as NodeId) !== 'up') continue
      findings = appendFinding(findings, {
        name: 'false-suspicion',
        atUs: event.atUs,
        atIndex: event.index,
        nodes: [effect.node, suspect as NodeId],
        ops: [],
        final: true,
        evidence: `${formatNodeId(effect.node)} thought ${suspect} was dead ${SECONDS_TIME_FORMAT.at(event.atUs)}, but ${suspect} was up.`,
      })
    }
    return findings
  },
  report: findingsToArray,
}

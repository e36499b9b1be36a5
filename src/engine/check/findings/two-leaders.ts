import type { Detector, Finding } from '../finding.ts'
import { formatNodeId, SECONDS_TIME_FORMAT } from '../format.ts'
import { appendToList, type ChunkedList, EMPTY_LIST, listToArray } from './chunked-list.ts'
import { type LeadershipState, leadershipAfterEvent, NO_LEADERS } from './leadership.ts'

interface TwoLeaders {
  readonly leadership: LeadershipState
  readonly findings: ChunkedList<Finding>
}

/** Two nodes merely believe that they are in charge. If both act on that belief, `splitBrainDetector` reports it. */
export const twoLeadersDetector: Detector<TwoLeaders> = {
  name: 'two-leaders',
  definition:
    'Two nodes that have not crashed both believe that they are in charge of the same thing. This is harmless as long as only one of them can act on it.',
  initial: { leadership: NO_LEADERS, findings: EMPTY_LIST },
  observe(state, event, context) {
    const leadership = leadershipAfterEvent(state.leadership, event, context)
    if (leadership === state.leadership) return state
    let { findings } = state
    for (const period of leadership.twoLeaderPeriods) {
      if (state.leadership.twoLeaderPeriods.includes(period)) continue
      const { a, b, terms } = period
      const scopeText = period.scope === '*' ? '' : ` of ${period.scope}`
      findings = appendToList(findings, {
        name: 'two-leaders',
        atUs: event.atUs,
        atIndex: event.index,
        nodes: [a, b],
        ops: [],
        final: true,
        evidence: `${formatNodeId(a)} (term ${terms[0]}) and ${b} (term ${terms[1]}) both believed they were in charge${scopeText} ${SECONDS_TIME_FORMAT.at(event.atUs)}.`,
      })
    }
    return { leadership, findings }
  },
  report: state => listToArray(state.findings),
}

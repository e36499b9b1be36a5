import type { Detector } from '../finding.ts'
import { formatNodeId, SECONDS_TIME_FORMAT } from '../format.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { type LeadershipState, leadershipAfterEvent, NO_LEADERS } from './leadership.ts'

interface TwoLeaders {
  readonly leadership: LeadershipState
  readonly findings: FindingList
}

/** Two nodes merely believe that they are in charge. If both act on that belief, `splitBrainDetector` reports it. */
export const twoLeadersDetector: Detector<TwoLeaders> = {
  name: 'two-leaders',
  definition:
    'Two nodes that have not crashed both believe that they are in charge of the same thing. This is harmless as long as only one of them can act on it.',
  initial: { leadership: NO_LEADERS, findings: NO_FINDINGS },
  observe(state, event, context) {
    const leadership = leadershipAfterEvent(state.leadership, event, context)
    if (leadership === state.leadership) return state
    let { findings } = state
    for (const period of leadership.twoLeaderPeriods) {
      if (state.leadership.twoLeaderPeriods.includes(period)) continue
      const { a, b, terms } = period
      const scopeText = period.scope === '*' ? '' : ` of ${period.scope}`
      findings = appendFinding(findings, {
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
  report: state => findingsToArray(state.findings),
}

import type { Condition } from '../language/condition.ts'
import { conditionHolds } from '../run/condition-holds.ts'
import type { LabSession } from '../session/session.ts'

/**
 * Replays the session, and returns it positioned where the condition first holds; null if it never does. The condition
 * is tested after each event and at `untilUs`. The search starts at `lab.openAtMs`, the time from which the learner
 * sees the run.
 */
export const replayUntilCondition = (session: LabSession, condition: Condition, untilUs: number): LabSession | null => {
  const found = session
    .seek({ eventCount: 0 })
    .advanceTo(session.lab.openAtMs * 1000)
    .advanceTo(untilUs, { isAt: (_, run) => conditionHolds(condition, run) })
  return conditionHolds(condition, found) ? found : null
}

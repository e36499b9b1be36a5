import type { Condition } from '../language/condition.ts'
import { conditionHolds } from '../run/condition-holds.ts'
import type { Session } from '../session/session.ts'

/**
 * Replays the session, and returns it positioned at the first moment at which the condition holds. Returns null if the
 * condition has not held by `untilUs`. The search starts at `lab.openAtMs`, the time from which the learner sees the
 * run.
 */
export const replayUntilCondition = (session: Session, condition: Condition, untilUs: number): Session | null => {
  const found = session
    .seek({ index: 0 })
    .advanceTo(session.lab.openAtMs * 1000)
    .advanceTo(untilUs, { isAt: (_, run) => conditionHolds(condition, run) })
  return conditionHolds(condition, found) ? found : null
}

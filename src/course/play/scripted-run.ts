import { isAwaitingReply } from '../../engine/kernel/operation.ts'
import type { Sliced } from '../../engine/kernel/sliced.ts'
import type { Lab } from '../../engine/lab/definition/lab.ts'
import type { Goal } from '../../engine/lab/definition/tasks.ts'
import { mentionsEnd } from '../../engine/lab/language/condition.ts'
import { parseKnobsAndScript } from '../../engine/lab/language/script-text.ts'
import { seekToCondition } from '../../engine/player/seek-to-condition.ts'
import { createStageRunInSlices, type StageRun, stageRunWithSession } from '../../engine/player/stage-run.ts'
import type { Page } from '../lesson/page.ts'

/** A guess at whether the run is still writing its initial data, which the learner need not see. */
const isWritingInitialData = ({ script, session }: StageRun): boolean =>
  script.length > 0 &&
  session.history.some(isAwaitingReply) &&
  script.every(
    ({ do: command, when }) =>
      command.verb === 'request' && command.kind === 'write' && when.type === 'at' && when.atUs === 0,
  )

const initialDataWrittenAtUs = ({ session }: StageRun): number =>
  session.advanceTo(session.lab.untilUs, { isAt: (_, { history }) => !history.some(isAwaitingReply) }).nowUs

/** A page's run has no end, unless one of its `goals` waits for that. */
export function* createScriptedRun(page: Page, lab: Lab, goals: readonly Goal[]): Sliced<StageRun> {
  const waiting = goals.find(({ when, takesFaults }) => !takesFaults && mentionsEnd(when))
  const setup = {
    ...parseKnobsAndScript(page.startScript ?? '', lab.names),
    ...(waiting && { untilUs: waiting.solution.untilUs }),
  }
  const run = yield* createStageRunInSlices(lab, setup, page.showsBackgroundTraffic)
  if (page.jumpToCondition === null)
    return isWritingInitialData(run)
      ? yield* createStageRunInSlices(lab, setup, page.showsBackgroundTraffic, initialDataWrittenAtUs(run))
      : run
  return stageRunWithSession(
    run,
    (yield* seekToCondition(run.session, page.jumpToCondition)) ?? (yield* run.session.advanceInSlices(lab.untilUs)),
  )
}

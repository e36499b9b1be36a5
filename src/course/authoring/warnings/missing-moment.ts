import { runToCompletion } from '../../../engine/kernel/sliced.ts'
import type { Lab } from '../../../engine/lab/definition/lab.ts'
import { parseKnobsAndScript } from '../../../engine/lab/language/script-text.ts'
import { seekToCondition } from '../../../engine/player/seek-to-condition.ts'
import { createStageRun } from '../../../engine/player/stage-run.ts'
import type { Page } from '../../lesson/page.ts'

/** Says why the page does not open at the moment that its `at:` names. Undefined if it does, or names none. */
export const whyMomentIsMissing = (page: Page, lab: Lab): string | undefined => {
  const { task, jumpToCondition, startScript, showList } = page
  if (jumpToCondition === null) return undefined
  if (task.kind === 'predict')
    return showList.includes('logs')
      ? undefined
      : 'the picture of a prediction ignores "at:"; move it to the answer page'
  // With keys, the moment may come only after a switch or a move.
  if (task.kind === 'answer' || startScript === null || page.offeredKeys.length > 0) return undefined
  const { session } = createStageRun(lab, parseKnobsAndScript(startScript, lab.names))
  return runToCompletion(seekToCondition(session, jumpToCondition)) === null
    ? `"at: ${jumpToCondition}" never holds in the run of "start:", so the page may open slowly; correct it, or remove it`
    : undefined
}

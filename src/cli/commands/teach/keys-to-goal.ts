import { foldProgress } from '../../../course/learner/progress.ts'
import type { Lesson } from '../../../course/lesson/lesson.ts'
import type { Page } from '../../../course/lesson/page.ts'
import type { Lab } from '../../../lab/definition/lab.ts'
import type { Goal } from '../../../lab/definition/tasks.ts'
import { adviceForGoal } from '../../../lab/tasks/advice.ts'
import { inheritedRunWithGoalsSolved } from '../../../tui/lesson/expected-run.ts'
import { labKeyHints } from '../../../tui/lesson/lesson-footer.ts'
import { initialLessonStateAt } from '../../../tui/lesson/lesson-state.ts'
import { applyRunControlAction, onLabKey } from '../../../tui/stage/lab-keys.ts'
import type { StageRun } from '../../../tui/stage/stage-run.ts'

/** The iteration limit for the loops that simulate key presses, in case a loop's exit condition is never met. */
const MAX_STEPS = 40

const stepUntil = (from: StageRun, storyText: string): StageRun => {
  const hasAppeared = ({ session }: StageRun): boolean =>
    session.story.some(({ index, text }) => index >= from.session.eventCount && text === storyText)
  let run = from
  for (let step = 0; step < MAX_STEPS && !hasAppeared(run); step++) run = applyRunControlAction(run, 'right').run
  return run
}

/**
 * Describes the key presses that reach a goal, as in "Press p, then w, then space." It finds them by opening the page
 * and repeatedly doing what `adviceForGoal` suggests. Null if following that advice does not reach the goal, for
 * example because the screen gives no cue for the right moment.
 */
export const describeKeysToGoal = (lesson: Lesson, lab: Lab, page: Page, goal: Goal): string | null => {
  const pageIndex = lesson.pages.indexOf(page)
  let { run } = initialLessonStateAt(
    lesson,
    lab,
    pageIndex,
    foldProgress([]),
    inheritedRunWithGoalsSolved(lesson, lab, pageIndex),
  )
  const steps: string[] = []
  for (let step = 0; step < MAX_STEPS; step++) {
    const advice = adviceForGoal(goal, run.session, page.offeredKeys)
    if (advice === null || advice.do === 'restart') break
    if (advice.do === 'wait') return `Press ${[...steps, 'space'].join(', then ')}.`
    const when = advice.do === 'press' ? advice.when : 'now'
    if (when === 'later') break
    if (when !== 'now') {
      steps.push(`→ until you read "${when.afterLine}"`)
      run = stepUntil(run, when.afterLine)
    }
    run = onLabKey(run, advice.key).run
    const value = labKeyHints(lab, [advice.key], run.session.settings)[0]?.current
    if (advice.do === 'press') steps.push(advice.key)
    else if (advice.times === 1) steps.push(`${advice.key} until it says "${value}"`)
  }
  return null
}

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

/** A loop that simulates key presses gives up after this many, so that it always ends. The number is a rough choice. */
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
  const noProgress = foldProgress([])
  let { run } = initialLessonStateAt(
    lesson,
    lab,
    pageIndex,
    noProgress,
    inheritedRunWithGoalsSolved(lesson, lab, pageIndex),
  )
  const steps: string[] = []
  for (let step = 0; step < MAX_STEPS; step++) {
    const advice = adviceForGoal(goal, run.session, page.offeredKeys)
    if (advice === null || advice.do === 'restart') break
    // 'wait' means that the goal needs no more input, so finish with the space key, which plays the run.
    if (advice.do === 'wait') return `Press ${[...steps, 'space'].join(', then ')}.`
    if (advice.do === 'set-knob') {
      run = onLabKey(run, advice.key).run
      // Describe repeated presses of a knob's key as a single step. `advice.times` is the number of presses that were
      // still needed before this press.
      const isLastPress = advice.times === 1
      const value = labKeyHints(lab, [advice.key], run.session.settings)[0]?.current
      if (isLastPress) steps.push(`${advice.key} until it says "${value}"`)
      continue
    }
    const { key, when } = advice
    // Give up if the key must be pressed at a moment that no line of the story marks, because written instructions
    // could not say when to press the key.
    if (when === 'later') break
    if (when !== 'now') {
      steps.push(`→ until you read "${when.afterLine}"`)
      run = stepUntil(run, when.afterLine)
    }
    run = onLabKey(run, key).run
    steps.push(key)
  }
  return null
}

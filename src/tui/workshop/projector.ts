import type { Progress } from '../../course/learner/progress.ts'
import type { OptionFeedback } from '../../course/quiz/grade.ts'
import { memoizeLast } from '../../kernel/memoize-last.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { isAtFinalMoment } from '../../player/playback.ts'
import type { StageRun } from '../../player/stage-run.ts'
import type { PressedKey } from '../keymap.ts'
import { firstOpenGoal } from '../lesson/goal-keys.ts'
import { type LessonScreenTransition, onEnterKeyInLesson } from '../lesson/lesson-keys.ts'
import type { LessonState, PageTaskState } from '../lesson/lesson-state.ts'
import type { PageControls } from '../lesson/page-controls.ts'
import { describeGoalAdvice } from '../lesson/tips.ts'
import { isAnswerInputEmpty } from '../quiz/answer-input.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Pane } from '../screen/layout.ts'
import { describeSwitchesToSet, type Step, stepsToGoal } from './steps-to-goal.ts'
import type { WorkshopFooter } from './workshop.ts'

/** Searching takes too long to repeat after every key, so the way to a goal is kept. */
const waysToGoals = new WeakMap<Goal, readonly Step[]>()

/** The first space may find that nothing happens, and only the second lets time pass. */
const placeOf = (run: StageRun): string => `${run.session.runCode()} ${run.linedUp} ${isAtFinalMoment(run)}`

const nextKeyToGoal = (run: StageRun, controls: PageControls, goal: Goal): string | undefined => {
  const place = placeOf(run)
  const keyOnWay = (): string | undefined => waysToGoals.get(goal)?.find(step => placeOf(step.run) === place)?.key
  if (keyOnWay() === undefined && !(waysToGoals.has(goal) && run.session.canUndo))
    waysToGoals.set(goal, stepsToGoal(run, controls, goal) ?? [])
  return keyOnWay()
}

const adviceOf = memoizeLast((run: StageRun, controls: PageControls, goal: Goal): string => {
  const step = describeSwitchesToSet(run, controls, goal)[0] ?? nextKeyToGoal(run, controls, goal)
  if (step !== undefined) return step === 'space' ? 'Press space to run, and watch.' : `Press ${step}.`
  return describeGoalAdvice(goal, run, controls) ?? 'Press t for a tip.'
})

const showsUntouchedQuestion = ({ task }: LessonState): boolean =>
  task.kind === 'questions' && task.quiz !== null && isAnswerInputEmpty(task.quiz.input)

/**
 * While the prose has the `focus`, participants are trying the page's goal themselves, so the notice must not give the
 * solution away.
 */
export const instructorNotice = (state: LessonState, focus: Pane): string | null => {
  const { task, run } = state
  if (showsUntouchedQuestion(state)) return 'Answer on your own screen. Here, enter skips the question.'
  // Give no advice, because the advice would replace the warning about skipping an unfinished task.
  if (state.hasWarnedAboutSkipping) return null
  const goal = firstOpenGoal(state)
  if (goal === undefined) return task.kind === 'goal' ? 'The goal is reached. Next: enter turns the page.' : null
  // This text is for the participants, who read the projector and press `#` on their own computers.
  if (focus === 'prose') return 'Try it yourself. Press # when done, twice for help.'
  // The advice takes several simulations, which is too slow for every frame of playback.
  if (run.playing) return run.showsResult ? null : 'Enter jumps to the next stop.'
  return `Next: ${adviceOf(run, state.controls, goal)}`
}

const gradedOptions = (task: PageTaskState): readonly OptionFeedback[] => {
  if (task.kind !== 'questions' || task.quiz === null || task.quiz.input.format === 'order') return []
  const { input, feedback } = task.quiz
  return input.displayOrder.flatMap(index => feedback?.grade.options[index] ?? [])
}

export const answerExplanationFooter = (task: PageTaskState): WorkshopFooter | null => {
  const key = gradedOptions(task)
    .map((_, index) => index + 1)
    .join(' ')
  return key === '' ? null : { instruction: null, keys: [{ key, label: 'why that answer is right or wrong' }] }
}

/**
 * Handles the instructor's two extra keys on a question: enter skips an unanswered question, and a digit explains an
 * option of an answered question. Returns null to leave the key to the lesson's usual handler.
 */
export const onInstructorQuestionKey = (
  state: LessonState,
  key: PressedKey,
  progress: Progress,
): LessonScreenTransition | null => {
  const { task } = state
  if (task.kind !== 'questions' || task.quiz === null) return null
  if (key.action === 'next' && showsUntouchedQuestion(state)) return onEnterKeyInLesson(state, progress)
  const option = gradedOptions(task)[Number(key.id) - 1]
  if (option === undefined) return null
  return {
    state,
    notice: sanitizeLine(`${key.id} is ${option.right ? 'right' : 'wrong'}: "${option.say}" ${option.why}`),
  }
}

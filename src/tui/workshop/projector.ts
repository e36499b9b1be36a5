import type { Progress } from '../../course/learner/progress.ts'
import type { OptionFeedback } from '../../course/quiz/grade.ts'
import type { PressedKey } from '../keymap.ts'
import { firstOpenGoal } from '../lesson/goal-keys.ts'
import { type LessonScreenTransition, onEnterKeyInLesson } from '../lesson/lesson-keys.ts'
import { currentPageOf, type LessonState, type PageTaskState } from '../lesson/lesson-state.ts'
import { describeGoalAdvice, type PlaybackPhrases } from '../lesson/tips.ts'
import { isAnswerInputEmpty } from '../quiz/answer-input.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Pane } from '../screen/layout.ts'
import type { WorkshopFooter } from './workshop.ts'

const INSTRUCTOR_WORDING: PlaybackPhrases = { play: 'Press space to run', playUntil: 'Press → until' }

/** Whether the page shows a question on which nothing has been chosen or typed yet, which the instructor may skip. */
const showsUntouchedQuestion = ({ task }: LessonState): boolean =>
  task.kind === 'questions' && task.quiz !== null && isAnswerInputEmpty(task.quiz.input)

/**
 * The notice on the instructor's projected screen, which says what to do next, or null if there is none.
 *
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
  // Wait until the run is paused before advising the instructor which key to press to reach the goal.
  // `describeGoalAdvice` simulates several runs, which is too slow to repeat on every frame of playback.
  if (run.playing) return 'Enter jumps to the next stop.'
  const advice = describeGoalAdvice(goal, run.session, currentPageOf(state).offeredKeys, INSTRUCTOR_WORDING)
  return `Next: ${advice ?? 'Press t for a tip.'}`
}

/**
 * The graded options of the current question, in display order. Empty until the question has been answered, and for a
 * question that asks to put the options in order.
 */
const gradedOptions = (task: PageTaskState): readonly OptionFeedback[] => {
  if (task.kind !== 'questions' || task.quiz === null || task.quiz.input.format === 'order') return []
  const { input, feedback } = task.quiz
  return input.displayOrder.flatMap(index => feedback?.grade.options[index] ?? [])
}

/**
 * The instructor's key hint after a question is answered, which says that pressing an option's digit explains that
 * option. Null if there is nothing to explain.
 */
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
  // Let the instructor skip an unanswered question with enter.
  if (key.action === 'next' && showsUntouchedQuestion(state)) return onEnterKeyInLesson(state, progress)
  // Once the question is answered, a digit shows why the option with that number is right or wrong.
  const option = gradedOptions(task)[Number(key.id) - 1]
  if (option === undefined) return null
  return {
    state,
    notice: sanitizeLine(`${key.id} is ${option.right ? 'right' : 'wrong'}: "${option.say}" ${option.why}`),
  }
}

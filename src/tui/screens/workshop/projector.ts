import type { Progress } from '../../../course/learner/progress.ts'
import type { OptionFeedback } from '../../../course/questions/grade.ts'
import { isPlaying, showsResult } from '../../../engine/player/playback-state.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { PressedKey } from '../../widgets/keymap.ts'
import { type LessonScreenTransition, onEnterKeyInLesson } from '../lesson/lesson-keys.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { openGoalOfGoalPage, type TaskState } from '../lesson/tasks/kinds.ts'
import { isAnswerInputEmpty } from '../question/answer-input.ts'
import type { WorkshopFooter } from './workshop.ts'

const showsUntouchedQuestion = ({ task }: LessonState): boolean =>
  task.kind === 'questions' && task.quiz !== null && isAnswerInputEmpty(task.quiz.input)

/**
 * The whole room reads the projector, so this names no move. The leader has them in the notes.
 *
 * @param readsOn Whether enter would show more of the text, instead of what it usually does.
 */
export const instructorNotice = (state: LessonState, readsOn: boolean): string | null => {
  const { task, run } = state
  if (showsUntouchedQuestion(state))
    return `Answer on your own screen.${readsOn ? '' : ' Here, enter skips the question.'}`
  // Give no advice, because the advice would replace the warning about skipping an unfinished task.
  if (state.hasWarnedAboutSkipping) return null
  const goal = openGoalOfGoalPage(state)
  if (goal === undefined) return task.kind === 'goal' || task.kind === 'routine' ? 'The goal is reached.' : null
  if (isPlaying(run) && showsResult(run)) return null
  if (isPlaying(run)) return readsOn ? 'The run is playing.' : 'Enter jumps to the next stop.'
  return 'Try it in pairs. Press # when done, twice for help.'
}

const gradedOptions = (task: TaskState): readonly OptionFeedback[] => {
  if (task.kind !== 'questions' || task.quiz === null || task.quiz.input.format === 'order') return []
  const { input, feedback } = task.quiz
  return input.displayOrder.flatMap(index => feedback?.grade.options[index] ?? [])
}

export const answerExplanationFooter = (task: TaskState): WorkshopFooter | null => {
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

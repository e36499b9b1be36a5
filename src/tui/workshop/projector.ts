import type { Progress } from '../../course/learner/progress.ts'
import type { OptionFeedback } from '../../course/quiz/grade.ts'
import type { Pressed } from '../keymap.ts'
import { goOn, type LessonTurn, openGoal } from '../lesson/lesson-keys.ts'
import { type LessonState, pageOf, type TaskState } from '../lesson/lesson-state.ts'
import { nextStep } from '../lesson/tips.ts'
import { sanitizeLine } from '../plain.ts'
import { isUntouched } from '../quiz/question.ts'
import type { Front } from '../screen/layout.ts'

/** The leader need not answer a question to get past it. */
const isUnanswered = ({ task }: LessonState): boolean =>
  task.kind === 'questions' && task.quiz !== null && isUntouched(task.quiz.question)

/** What the leader presses next. The way to a goal appears only below the picture, so the words can stay up while the room works. */
export const nextKey = (state: LessonState, front: Front): string | null => {
  const { task, running } = state
  if (isUnanswered(state)) return 'Answer on your own screen. Here, enter skips the question.'
  if (state.warned) return null
  const goal = openGoal(state)
  if (goal === undefined) return task.kind === 'goal' ? 'The goal is reached. Next: enter turns the page.' : null
  if (front === 'words') return 'Try it yourself. Press # when done, twice for help.'
  // Finding the next step takes a few runs, which is too much for every frame.
  if (running.playing) return 'Space stops the run and shows the next key.'
  const step = nextStep(goal, running.session, pageOf(state).keys)
  return `Next: ${step?.replace('Let it run until', 'Press → until').replace('Let it run', 'Press space to run') ?? 'Press t for a tip.'}`
}

/** The options of a question that has been answered, in the order of their numbers. */
const judgedOptions = (task: TaskState): readonly OptionFeedback[] => {
  if (task.kind !== 'questions' || task.quiz === null || task.quiz.question.form === 'order') return []
  const { question, feedback } = task.quiz
  return question.shown.flatMap(index => feedback?.grade.options[index] ?? [])
}

export const reasonHints = (task: TaskState) => {
  const key = judgedOptions(task)
    .map((_, at) => at + 1)
    .join(' ')
  return key === '' ? null : { says: null, keys: [{ key, label: 'why that answer is right or wrong' }] }
}

/** The leader may skip a question, and can have every option explained. */
export const questionKey = (state: LessonState, key: Pressed, progress: Progress): LessonTurn | null => {
  const { task } = state
  if (task.kind !== 'questions' || task.quiz === null) return null
  if (key.action === 'next' && isUnanswered(state)) return goOn(state, progress)
  const option = judgedOptions(task)[Number(key.id) - 1]
  if (option === undefined) return null
  return {
    state,
    notice: sanitizeLine(`${key.id} is ${option.right ? 'right' : 'wrong'}: "${option.say}" ${option.why}`),
  }
}

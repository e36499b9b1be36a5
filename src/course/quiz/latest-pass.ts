import type { QuestionSet } from '../catalogue/course.ts'
import type { AnswerState, Progress } from '../learner/progress.ts'
import { earlier, lessonProgress } from '../learner/progress.ts'

type Given = AnswerState['history'][number]

/**
 * The answers of the latest pass through a quiz, the oldest first. A pass asks each question once, so a repeated question begins the next.
 * `quiz` is the id of a topic, or undefined for the questions within a lesson.
 */
export const latestPass = (
  sets: readonly Pick<QuestionSet, 'id' | 'quizItems'>[],
  quiz: string | undefined,
  progress: Progress,
): readonly Given[] => {
  const answers = sets.flatMap(({ id, quizItems }) =>
    quizItems.flatMap(item => lessonProgress(progress, id).answers.get(item)?.history ?? []),
  )
  const pass = new Map<string, Given>()
  for (const answer of answers.filter(one => one.quiz === quiz).sort(earlier)) {
    const question = `${answer.lesson} ${answer.item}`
    if (pass.has(question)) pass.clear()
    pass.set(question, answer)
  }
  return [...pass.values()]
}

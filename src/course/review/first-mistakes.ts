import { indexOfStoredId } from '../../kernel/stable-ids.ts'
import type { LessonSummary } from '../catalogue/course.ts'
import { lessonProgress, type Progress } from '../learner/progress.ts'
import { resolveLabWithBuiltIns } from '../loading/lab-evaluator.ts'
import type { Course } from '../loading/load.ts'
import { gradeAnswer, type QuizAnswer } from '../quiz/grade.ts'
import type { SelfContainedQuestion } from '../quiz/quiz-question.ts'

export interface FirstAttemptMistake {
  readonly lessonTitle: string
  readonly question: string
  /** The text of the wrong answer, or of the wrong part of an answer with several parts. */
  readonly wrongAnswer: string
  /**
   * The right answer with its explanation. For a `multiple` question, it is only the explanation of the option that the
   * learner wrongly chose or left out. For an `order` question, it is only the step that belongs at the first wrong
   * position.
   */
  readonly correction: string
}

/** Null if the question has changed so much that the saved answer does not fit it. */
const describeMistake = (
  question: SelfContainedQuestion,
  answer: QuizAnswer,
): Pick<FirstAttemptMistake, 'wrongAnswer' | 'correction'> | null => {
  if (question.kind === 'order') {
    const order = answer.kind === 'order' ? answer.order : []
    const at = order.findIndex((step, index) => step !== index)
    const [chosen, right] = [question.steps[order[at] ?? -1], question.steps[at]]
    return chosen && right
      ? { wrongAnswer: `Step ${at + 1}: ${chosen.say}`, correction: `Step ${at + 1}: ${right.say}` }
      : null
  }
  if (answer.kind === 'choices' && answer.choices.length === 0) return null
  const { options } = gradeAnswer(question, answer)
  const wrongChoice = options.find(({ chosen, right }) => chosen && !right)
  const missed = options.find(({ chosen, right }) => right && !chosen)
  if (question.kind !== 'multiple')
    return wrongChoice && missed ? { wrongAnswer: wrongChoice.say, correction: withExplanation(missed) } : null
  if (wrongChoice) return { wrongAnswer: wrongChoice.say, correction: wrongChoice.why }
  return missed ? { wrongAnswer: `You left out: ${missed.say}`, correction: missed.why } : null
}

const withExplanation = ({ say, why }: { readonly say: string; readonly why: string }): string =>
  `${say}${/[.!?:]$/.test(say) ? '' : '.'} ${why}`

/** A mistake is left out if the lesson has since changed so that the chosen option is gone. */
export const firstAttemptMistakesIn = (
  course: Course,
  { id, title, questionIds }: LessonSummary,
  progress: Progress,
  questionOf: (id: string) => SelfContainedQuestion,
): readonly FirstAttemptMistake[] => {
  const { predictions, answers } = lessonProgress(progress, id)
  const predicted = [...predictions].flatMap(([name, { firstChoice, truth }]) => {
    if (firstChoice === truth) return []
    const prediction = resolveLabWithBuiltIns(course.lesson(id).lab).predictions.find(
      candidate => candidate.id === name,
    )
    const [chosen, right] = [firstChoice, truth].map(
      optionId => prediction?.options[indexOfStoredId(prediction.options, optionId)],
    )
    return prediction && chosen && right
      ? { question: prediction.question, wrongAnswer: chosen.say, correction: withExplanation(right) }
      : []
  })
  const answered = questionIds.flatMap(name => {
    const first = answers.get(name)?.history[0]
    if (first === undefined || first.right) return []
    const question = questionOf(name)
    const found = describeMistake(question, first.answer)
    return found === null ? [] : { question: question.stem, ...found }
  })
  return [...predicted, ...answered].map(mistake => ({ lessonTitle: title, ...mistake }))
}

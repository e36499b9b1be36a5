import { indexOfStoredId } from '../../kernel/stable-ids.ts'
import type { LessonSummary } from '../catalogue/course.ts'
import { lessonProgress, type Progress } from '../learner/progress.ts'
import { labOf } from '../loading/lab-runner.ts'
import type { Course } from '../loading/load.ts'
import { type Answer, gradeAnswer } from '../quiz/grade.ts'
import type { StandaloneItem } from '../quiz/quiz-item.ts'

/** A wrong first answer, paired with the right one. */
export interface CorrectedBelief {
  /** The lesson's title. */
  readonly lesson: string
  readonly question: string
  /** What the learner answered. */
  readonly believed: string
  /** The right answer or its explanation. */
  readonly known: string
}

/**
 * The mistaken and the right part of an answer. Null if the question has changed so that the stored answer no longer
 * fits it.
 */
const contrastAnswer = (item: StandaloneItem, answer: Answer): Pick<CorrectedBelief, 'believed' | 'known'> | null => {
  if (item.kind === 'order') {
    const order = answer.kind === 'order' ? answer.order : []
    const at = order.findIndex((step, index) => step !== index)
    const [chosen, right] = [item.steps[order[at] ?? -1], item.steps[at]]
    return chosen && right ? { believed: `Step ${at + 1}: ${chosen.say}`, known: `Step ${at + 1}: ${right.say}` } : null
  }
  if (answer.kind === 'choices' && answer.choices.length === 0) return null
  const { options } = gradeAnswer(item, answer)
  const wrongChoice = options.find(({ chosen, right }) => chosen && !right)
  const missed = options.find(({ chosen, right }) => right && !chosen)
  if (item.kind !== 'multiple')
    return wrongChoice && missed ? { believed: wrongChoice.say, known: withExplanation(missed) } : null
  if (wrongChoice) return { believed: wrongChoice.say, known: wrongChoice.why }
  return missed ? { believed: `You left out: ${missed.say}`, known: missed.why } : null
}

const withExplanation = ({ say, why }: { readonly say: string; readonly why: string }): string =>
  `${say}${/[.!?:]$/.test(say) ? '' : '.'} ${why}`

/**
 * The predictions and questions of a lesson that the learner got wrong at the first attempt, each with the right
 * answer. Those whose saved answer no longer fits the lesson are left out. `questionOf` looks up a question by id.
 */
export const correctedBeliefsIn = (
  course: Course,
  { id, title, quizItems }: LessonSummary,
  progress: Progress,
  questionOf: (item: string) => StandaloneItem,
): readonly CorrectedBelief[] => {
  const { predictions, answers } = lessonProgress(progress, id)
  const predicted = [...predictions].flatMap(([name, { option, truth }]) => {
    if (option === truth) return []
    const prediction = labOf(course.lesson(id).lab).predictions.find(candidate => candidate.id === name)
    const [chosen, right] = [option, truth].map(
      optionId => prediction?.options[indexOfStoredId(prediction.options, optionId)],
    )
    return prediction && chosen && right
      ? { question: prediction.ask, believed: chosen.say, known: withExplanation(right) }
      : []
  })
  const answered = quizItems.flatMap(name => {
    const first = answers.get(name)?.history[0]
    if (first === undefined || first.right) return []
    const item = questionOf(name)
    const found = contrastAnswer(item, first.answer)
    return found === null ? [] : { question: item.stem, ...found }
  })
  return [...predicted, ...answered].map(belief => ({ lesson: title, ...belief }))
}

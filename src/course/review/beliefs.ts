import { indexOfStored } from '../../kernel/stable-ids.ts'
import type { LessonSummary } from '../catalogue/course.ts'
import { lessonProgress, type Progress } from '../learner/progress.ts'
import { labOf } from '../loading/laboratory.ts'
import type { Course } from '../loading/load.ts'
import { type Answer, grade } from '../quiz/grade.ts'
import type { QuizItem } from '../quiz/quiz-item.ts'

/** A first answer that was wrong, and what is true. */
export interface Belief {
  /** The title of its lesson. */
  readonly lesson: string
  readonly question: string
  readonly believed: string
  readonly known: string
}

type Question = Exclude<QuizItem, { kind: 'run' }>

/** Null if the question has changed so that the answer no longer fits it. */
const contrast = (item: Question, answer: Answer): Pick<Belief, 'believed' | 'known'> | null => {
  if (item.kind === 'order') {
    const order = answer.kind === 'order' ? answer.order : []
    const at = order.findIndex((step, place) => step !== place)
    const [said, right] = [item.steps[order[at] ?? -1], item.steps[at]]
    return said && right ? { believed: `Step ${at + 1}: ${said.say}`, known: `Step ${at + 1}: ${right.say}` } : null
  }
  if (answer.kind === 'choices' && answer.choices.length === 0) return null
  const { options } = grade(item, answer)
  const said = options.find(({ chosen, right }) => chosen && !right)
  const missed = options.find(({ chosen, right }) => right && !chosen)
  if (item.kind !== 'multiple') return said && missed ? { believed: said.say, known: explained(missed) } : null
  if (said) return { believed: said.say, known: said.why }
  return missed ? { believed: `You left out: ${missed.say}`, known: missed.why } : null
}

const explained = ({ say, why }: { readonly say: string; readonly why: string }): string =>
  `${say}${/[.!?:]$/.test(say) ? '' : '.'} ${why}`

/** What the learner first got wrong in a lesson. `questionOf` looks one of its questions up. */
export const beliefsIn = (
  course: Course,
  { id, title, quizItems }: LessonSummary,
  progress: Progress,
  questionOf: (item: string) => Question,
): readonly Belief[] => {
  const { predictions, answers } = lessonProgress(progress, id)
  const predicted = [...predictions].flatMap(([name, { option, truth }]) => {
    if (option === truth) return []
    const prediction = labOf(course.lesson(id).lab).predictions.find(one => one.id === name)
    const [said, right] = [option, truth].map(one => prediction?.options[indexOfStored(prediction.options, one)])
    return prediction && said && right ? { question: prediction.ask, believed: said.say, known: explained(right) } : []
  })
  const asked = quizItems.flatMap(name => {
    const first = answers.get(name)?.history[0]
    if (first === undefined || first.right) return []
    const item = questionOf(name)
    const found = contrast(item, first.answer)
    return found === null ? [] : { question: item.stem, ...found }
  })
  return [...predicted, ...asked].map(belief => ({ lesson: title, ...belief }))
}

import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { build } from 'esbuild'
import { allQuestionSets, type CourseIndex, type TeachingPage } from '../../src/course/catalogue/course.ts'
import type { TrackQuestion, TrackQuizzes } from '../../src/course/catalogue/course-content.ts'
import type { Lesson } from '../../src/course/lesson/lesson.ts'
import type { ArchivedQuestion, ArchivedQuestions } from '../../src/course/migrations/archived-questions.ts'
import { wordingsOf } from '../../src/course/migrations/question-wordings.ts'
import { predictionQuestionId } from '../../src/course/questions/prediction-question-id.ts'
import type { QuizQuestion } from '../../src/course/questions/quiz-question.ts'
import { runToCompletion } from '../../src/engine/kernel/sliced.ts'
import type { BuiltRelease } from './built-release.ts'

type Solver = typeof import('../../src/course/cases/solve-case.ts') &
  typeof import('../../src/course/play/gradable-question.ts') &
  typeof import('../../src/engine/lab/tasks/lab-evaluator.ts')

/** The release's own code, so that the answers are those that its learners saw. */
const solverOf = async ({ folder }: BuiltRelease): Promise<Solver> => {
  const modules = ['course/cases/solve-case', 'course/play/gradable-question', 'engine/lab/tasks/lab-evaluator']
  const contents = modules.map(name => `export * from './src/${name}.ts'`).join('\n')
  const outfile = resolve('node_modules/.cache/netsplit/released-solver.cjs')
  await build({ stdin: { contents, resolveDir: folder }, outfile, bundle: true, platform: 'node' })
  return createRequire(outfile)(outfile)
}

type Text = Pick<ArchivedQuestion, 'variants' | 'optionIds'>

const textsOfLesson = (lesson: Lesson, solver: Solver, rightOptions?: readonly number[]): ReadonlyMap<string, Text> => {
  const lab = solver.resolveLabWithBuiltIns(lesson.lab)
  const predictions = lab.predictions.map(
    ({ id }): QuizQuestion => ({ kind: 'run', id: predictionQuestionId(id), prediction: id, misconceptions: [] }),
  )
  return new Map(
    solver
      .toGradableQuestions(lesson, lab, [...predictions, ...lesson.quiz], rightOptions)
      .map(({ sourcePrediction, ...question }) => [
        question.id,
        { variants: [question], optionIds: sourcePrediction?.options.map(({ id }) => id) },
      ]),
  )
}

const textOfTrackQuestion = (question: TrackQuestion, solver: Solver): Text => ({
  variants:
    question.kind === 'case'
      ? question.variants.map(variant =>
          runToCompletion(solver.solveCase(question, variant.question, solver.resolveLabWithBuiltIns(variant.lab))),
        )
      : [question],
})

export const questionsOf = async (release: BuiltRelease): Promise<ArchivedQuestions> => {
  const { compiled } = release
  const solver = await solverOf(release)
  const index = compiled<CourseIndex>('course.json')
  const trackQuizzes = compiled<TrackQuizzes>('track-quizzes.json')
  const rightOptions = compiled<Record<string, readonly number[]>>('right-options.json')
  const refOf = ({ lesson, id }: TeachingPage) => ({ lesson, id })
  return Object.fromEntries(
    allQuestionSets(index).map(({ id: ownerId, traitsByQuestion, teachingPageByQuestion }) => {
      const owner = trackQuizzes[ownerId] ?? compiled<Lesson>(`${ownerId.replace('/', '.')}.json`)
      const texts =
        'lab' in owner
          ? textsOfLesson(owner, solver, rightOptions[ownerId])
          : new Map(owner.map(question => [question.id, textOfTrackQuestion(question, solver)]))
      const questions = [...wordingsOf(owner)].map(([id, wording]): [string, ArchivedQuestion] => {
        const [taught, explained] = [teachingPageByQuestion?.[id], index.explainingPages?.[`${ownerId}/${id}`]]
        const pages = { taughtOn: taught && refOf(taught), explainedOn: explained && refOf(explained) }
        return [id, { wording, ...texts.get(id)!, traits: traitsByQuestion?.[id], ...pages }]
      })
      return [ownerId, Object.fromEntries(questions)]
    }),
  )
}

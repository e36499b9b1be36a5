import * as z from 'zod'
import type { LabDefinition } from '../../../lab/definition/lab-schema.ts'
import { trueOptionIndex } from '../../../lab/tasks/prediction.ts'
import { type FrontMatter, frontMatterSchema } from '../../lesson/front-matter.ts'
import type { Lesson } from '../../lesson/lesson.ts'
import type { Page } from '../../lesson/page.ts'
import { paragraphBlock } from '../../lesson/prose.ts'
import type { LabEvaluator } from '../../loading/lab-evaluator.ts'
import { resolveLabWithBuiltIns } from '../../loading/lab-evaluator.ts'
import type { LessonAdapter } from '../../loading/lesson-adapter.ts'
import { parseYamlWithSchema, type YamlFile } from '../../loading/yaml-file.ts'
import { type MigratedLab, migrateLab } from '../lab/migrate-lab.ts'
import { MigrationLog, type MigrationNotice } from '../migration-log.ts'
import { migrateMisconceptions } from './misconceptions.ts'
import { migratePages } from './pages.ts'

const legacyFrontMatterSchema = frontMatterSchema
  .omit({ teaches: true })
  .extend({ covers: z.array(z.string()).default([]) })

const legacyQuestionSchema = z.looseObject({
  stem: z.string(),
  prediction: z.string().optional(),
  misconceptions: z.array(z.string()).default([]),
  options: z.array(z.looseObject({ misconception: z.string().optional() })).optional(),
})
type LegacyQuestion = z.infer<typeof legacyQuestionSchema>

const migrateQuestions = (
  questions: readonly LegacyQuestion[],
  log: MigrationLog,
  { dropReasons }: MigratedLab,
): readonly object[] =>
  log.migrateList(['items'], questions, (question, path) => {
    const why = dropReasons.get(`prediction ${question.prediction}`)
    if (why !== undefined) {
      log.addNotice('dropped', path, `the question "${question.stem}" cannot be run: ${why}`)
      return []
    }
    const options = question.options?.map(({ misconception, ...option }) => ({
      ...option,
      misconception: misconception && migrateMisconceptions([misconception], log, path)[0],
    }))
    const misconceptions = migrateMisconceptions(question.misconceptions, log, path)
    return [{ ...question, stem: question.kind === 'run' ? undefined : question.stem, options, misconceptions }]
  })

/**
 * Moves the texts of a legacy lesson's predictions to where the current format keeps them:
 * - The text of a quiz question about a prediction (`stem`) replaces the prediction's own question (`ask`) if it asks
 *   something itself. Otherwise it is put before `ask`.
 * - The explanations of the options go into the expandable "More" section of the page that reveals the answer.
 *
 * It also clears the misconceptions of the correct option, because only a wrong answer can stem from a misconception.
 */
const migratePredictionTexts = (lesson: Lesson, questions: readonly LegacyQuestion[]): Lesson => {
  const lab = resolveLabWithBuiltIns(lesson.lab)
  const truths = lab.predictions.map(prediction => trueOptionIndex(lab, prediction))
  const predictions = (lesson.lab.predictions ?? []).map((prediction, at) => {
    const stem = questions.find(question => question.prediction === prediction.id)?.stem ?? ''
    const options = prediction.options.map((option, index) =>
      index === truths[at] ? { ...option, misconceptions: [] } : option,
    )
    const stemIsQuestion = stem.includes('?')
    return { ...prediction, options, ask: stemIsQuestion ? stem : `${stem} ${prediction.ask}`.trim() }
  })
  const pages = lesson.pages.map(page => {
    const { task } = page
    const answered = predictions.find(({ id }) => task.kind === 'answer' && task.prediction === id)
    const reasons = answered?.options.map(({ say, why }) => paragraphBlock(`"${say}" ${why}`)) ?? []
    return { ...page, more: [...page.more, ...reasons] }
  })
  return { ...lesson, pages, lab: { ...lesson.lab, predictions } }
}

/**
 * Wraps `statisticOfClaim` so that a legacy lesson still loads if one of its lab's `claims` was dropped or has become
 * false. For such a claim, the wrapper returns "(not measured)" and adds an explanation for the learner to `remarks`.
 */
const statisticOrPlaceholder =
  (labEvaluator: LabEvaluator, { legacyLab }: MigratedLab, remarks: Set<string>) =>
  (lab: LabDefinition, claimId: string, statistic: string): number | string => {
    try {
      return labEvaluator.statisticOfClaim(lab, claimId, statistic)
    } catch (error) {
      const isKnown =
        legacyLab.claims.some(({ id }) => id === claimId) && /^(value|hits|seeds|percent|low|high)\b/.test(statistic)
      if (!isKnown) throw error
      remarks.add(
        `lesson.md: {{${claimId}.${statistic}}} is not measured, because its claim cannot be run or no longer holds.`,
      )
      return '(not measured)'
    }
  }

const remarksOn = (file: string, notices: readonly MigrationNotice[]): readonly string[] =>
  notices.map(({ line, message }) => `${file}:${line}: ${message}.`)

const withRemarks = (page: Page, remarks: ReadonlySet<string>): Page => {
  const texts = [
    "This lesson is written in netsplit's first format. Long questions need a terminal larger than 80x24.",
    ...remarks,
  ]
  return { ...page, more: [...page.more, ...texts.map(text => paragraphBlock(text))] }
}

/**
 * Migrates a legacy lesson's lab and quiz at once, and its pages when `loadLesson` calls the adapter. Whatever cannot
 * be migrated is listed in the first page's "More" section.
 */
export const createLegacyLessonAdapter = (
  frontMatterYaml: YamlFile,
  labFile: YamlFile,
  quiz: YamlFile,
  labEvaluator: LabEvaluator,
): LessonAdapter => {
  const { covers, ...written } = parseYamlWithSchema(frontMatterYaml, legacyFrontMatterSchema)
  const frontMatter: FrontMatter = { ...written, teaches: [] }
  const lab = migrateLab(labFile)
  const { items: questions } = parseYamlWithSchema(quiz, z.strictObject({ items: z.array(legacyQuestionSchema) }))
  const log = new MigrationLog(quiz)
  const migrated = log.toMigratedFile({ items: migrateQuestions(questions, log, lab) })
  const remarks = new Set([
    ...(covers.length === 0 ? [] : [`It covers ${covers.join(', ')} of its source text.`]),
    ...remarksOn('lab.yaml', lab.migration.notes),
    ...remarksOn('quiz.yaml', log.notices),
  ])
  return {
    frontMatter,
    lab,
    quiz: migrated,
    statisticOfClaim: statisticOrPlaceholder(labEvaluator, lab, remarks),
    parsePages: (text, file, line) => migratePages(text, file, line, lab),
    settingPrefix: () => '> lab:',
    finishMigration: lesson =>
      migratePredictionTexts(
        { ...lesson, pages: lesson.pages.map((page, at) => (at === 0 ? withRemarks(page, remarks) : page)) },
        questions,
      ),
  }
}

import { assembleLesson } from '../lesson/assemble-lesson.ts'
import { frontMatterSchema, splitFrontMatter, validateIdMatchesFolder } from '../lesson/front-matter.ts'
import { interpolateClaims } from '../lesson/interpolate-claims.ts'
import { type Lesson, puzzleLabId } from '../lesson/lesson.ts'
import type { LessonFiles } from '../lesson/lesson-files.ts'
import { parsePages } from '../lesson/page.ts'
import { isLegacyLesson } from '../migrations/detect-format.ts'
import { createLegacyLessonAdapter } from '../migrations/lesson/migrate-lesson.ts'
import { parseQuiz } from '../quiz/parse-quiz.ts'
import { ContentError } from './content-error.ts'
import type { LabEvaluator } from './lab-evaluator.ts'
import type { LessonAdapter } from './lesson-adapter.ts'
import { loadLabDefinition, loadParsedLab, parseAndMigrateLabYaml } from './load-lab.ts'
import { parseYamlFile, parseYamlWithSchema, type YamlFile } from './yaml-file.ts'

const lessonAdapterOf = (
  head: YamlFile,
  { lesson, lab, quiz }: LessonFiles,
  labEvaluator: LabEvaluator,
): LessonAdapter => {
  if (isLegacyLesson(head, lesson.text))
    return createLegacyLessonAdapter(
      head,
      parseYamlFile(lab.file, lab.text),
      parseYamlFile(quiz.file, quiz.text),
      labEvaluator,
    )
  return {
    frontMatter: parseYamlWithSchema(head, frontMatterSchema),
    lab: parseAndMigrateLabYaml(lab),
    quiz: parseYamlFile(quiz.file, quiz.text),
    statisticOfClaim: labEvaluator.statisticOfClaim,
    parsePages,
    settingPrefix: setting => `${setting}:`,
    finishMigration: unchanged => unchanged,
  }
}

/**
 * Loads a lesson in the current or the legacy format. At the first error, throws a ContentError that gives the file,
 * the line and how to fix it.
 */
export const loadLesson = (files: LessonFiles, labEvaluator: LabEvaluator): Lesson => {
  const { file } = files.lesson
  const { head, body, bodyLine } = splitFrontMatter(files.lesson)
  const adapter = lessonAdapterOf(head, files, labEvaluator)
  const { frontMatter, settingPrefix } = adapter
  validateIdMatchesFolder(frontMatter, files.id, head)
  const lab = loadParsedLab(adapter.lab, frontMatter, labEvaluator)
  const quiz = parseQuiz(adapter.quiz, lab)
  const prose = interpolateClaims(body, file, bodyLine, (claim, statistic) =>
    adapter.statisticOfClaim(lab, claim, statistic),
  )
  if (lab.puzzle !== undefined)
    throw new ContentError(adapter.lab.yaml.locate(['puzzle']), 'a puzzle has a lab of its own; move it to puzzle.yaml')
  const puzzleLab =
    files.puzzle &&
    loadLabDefinition(files.puzzle, { id: puzzleLabId(frontMatter.id), title: frontMatter.title }, labEvaluator)
  const pages = adapter.parsePages(prose, file, bodyLine)
  const yaml = { frontMatter: head, quiz: adapter.quiz }
  return adapter.finishMigration(
    assembleLesson({ frontMatter, pages, lab, puzzleLab, quiz, yaml, settingPrefix }, files, labEvaluator),
  )
}

import { validateIdeas } from '../course/catalogue/validate-ideas.ts'
import { assembleLesson } from '../course/lesson/assemble-lesson.ts'
import { parseFrontMatter, splitFrontMatter, validateIdMatchesFolder } from '../course/lesson/front-matter.ts'
import { interpolateClaims } from '../course/lesson/interpolate-claims.ts'
import type { Lesson } from '../course/lesson/lesson.ts'
import type { LessonFiles } from '../course/lesson/lesson-files.ts'
import { parsePages } from '../course/lesson/parse-pages.ts'
import { parseQuiz } from '../course/lesson/parse-quiz.ts'
import { isLegacyLesson } from '../course/migrations/detect-format.ts'
import { labWithFormerStateNames } from '../course/migrations/former-state-names.ts'
import { pageWithGuesses } from '../course/migrations/guesses-from-wording.ts'
import { loadLegacyLesson } from '../course/migrations/lesson/load-legacy-lesson.ts'
import { FORMER_SETTINGS, withFormerPages } from '../course/migrations/lesson/page-numbers.ts'
import { upgradeFrontMatter, upgradeLesson } from '../course/migrations/upgrade-course.ts'
import type { LabEvaluator } from '../engine/lab/tasks/lab-evaluator.ts'
import { parseYamlFile } from '../files/yaml-file.ts'
import { loadLessonLabs, parseAndMigrateLabYaml } from './load-lab.ts'

const readLesson = (files: LessonFiles, labEvaluator: LabEvaluator): Lesson => {
  const { file, text } = files.lesson
  const { head: frontMatterYaml, body, bodyLine } = splitFrontMatter(files.lesson)
  if (isLegacyLesson(frontMatterYaml, text))
    return loadLegacyLesson(files, labEvaluator, (lab, identity) =>
      loadLessonLabs(lab, files.puzzle, identity, labEvaluator),
    )

  const frontMatter = parseFrontMatter(upgradeFrontMatter(frontMatterYaml))
  validateIdMatchesFolder(frontMatter, files.id, frontMatterYaml)
  const { lab, puzzleLab } = loadLessonLabs(parseAndMigrateLabYaml(files.lab), files.puzzle, frontMatter, labEvaluator)
  const yaml = { frontMatter: frontMatterYaml, quiz: parseYamlFile(files.quiz.file, files.quiz.text) }
  const quiz = parseQuiz(yaml.quiz, lab)
  const prose = interpolateClaims(body, file, bodyLine, lab, labEvaluator)
  const pages = parsePages(prose, file, bodyLine, FORMER_SETTINGS)
  const lesson = assembleLesson(
    withFormerPages({ frontMatter, pages, lab, puzzleLab, quiz, yaml }, files.lesson.file),
    files,
    labEvaluator,
  )
  validateIdeas(lesson, frontMatterYaml)
  return lesson
}

/** Throws ContentError at the first error. */
export const loadLesson = (files: LessonFiles, labEvaluator: LabEvaluator): Lesson => {
  const read = readLesson(files, labEvaluator)
  const lesson = {
    ...read,
    lab: labWithFormerStateNames(read.lab, files.lesson.file, [files.lesson.text, files.quiz.text]),
  }
  const pages = lesson.pages.map(page =>
    pageWithGuesses(page, (page.task.kind === 'puzzle' ? lesson.puzzle : lesson.lab)?.screenLetters),
  )
  return upgradeLesson({ ...lesson, pages }, files.lesson)
}

import type { LessonParts } from '../course/lesson/assemble-lesson.ts'
import { puzzleLabId } from '../course/lesson/lesson.ts'
import type { LabFile } from '../course/lesson/lesson-files.ts'
import { type LabIdentity, labDefinitionFromYaml } from '../course/lesson/parse-lab.ts'
import { isLegacyLab } from '../course/migrations/detect-format.ts'
import { labWithGuesses } from '../course/migrations/guesses-from-wording.ts'
import {
  type LabDefinitionWithMigrationReport,
  migrateLab,
  type UnvalidatedLab,
} from '../course/migrations/lab/migrate-lab.ts'
import { ContentError } from '../files/content-error.ts'
import { findFile } from '../files/list-files.ts'
import { readContentFile, type TextFile } from '../files/read-content-file.ts'
import { parseYamlFile } from '../files/yaml-file.ts'
import type { LabEvaluator } from '../lab/tasks/lab-evaluator.ts'
import { withRetiredTasks } from './retired-tasks.ts'

/** Throws ContentError. */
export const readLabFile = (folder: string, name = 'lab.yaml'): LabFile => {
  const lab = readContentFile(folder, name)
  const hasRetired = name.toLowerCase() === 'lab.yaml' && findFile(folder, 'retired.yaml') !== null
  return hasRetired ? { ...lab, retired: readContentFile(folder, 'retired.yaml') } : lab
}

export const parseAndMigrateLabYaml = ({ file, text, retired }: LabFile): UnvalidatedLab => {
  const yaml = parseYamlFile(file, text)
  return isLegacyLab(yaml) ? migrateLab(yaml) : withRetiredTasks(yaml, retired)
}

/** Throws ContentError. */
export const toValidatedDefinition = (
  { yaml, migration, retiredIds }: UnvalidatedLab,
  identity: LabIdentity,
  labEvaluator: LabEvaluator,
): LabDefinitionWithMigrationReport => {
  const lab = labDefinitionFromYaml(yaml, identity, labEvaluator, written => ({
    ...labWithGuesses(written),
    ...(retiredIds && { retiredIds }),
  }))
  return migration ? { ...lab, migration } : lab
}

/** Accepts the current and the legacy format. Throws ContentError. */
export const loadLabDefinition = (
  labFile: LabFile,
  identity: LabIdentity,
  labEvaluator: LabEvaluator,
): LabDefinitionWithMigrationReport => toValidatedDefinition(parseAndMigrateLabYaml(labFile), identity, labEvaluator)

/** Throws ContentError. */
export const loadLessonLabs = (
  parsedLab: UnvalidatedLab,
  puzzleFile: TextFile | undefined,
  { id, title }: LabIdentity,
  labEvaluator: LabEvaluator,
): Pick<LessonParts, 'lab' | 'puzzleLab'> => {
  const lab = toValidatedDefinition(parsedLab, { id, title }, labEvaluator)
  if (lab.puzzle !== undefined)
    throw new ContentError(parsedLab.yaml.locate(['puzzle']), 'a puzzle has a lab of its own; move it to puzzle.yaml')
  return { lab, puzzleLab: puzzleFile && loadLabDefinition(puzzleFile, { id: puzzleLabId(id), title }, labEvaluator) }
}

import { type LabEvaluator, resolveLabWithBuiltIns } from '../../engine/lab/tasks/lab-evaluator.ts'
import { ContentError } from '../../files/content-error.ts'
import type { LabFile } from '../lesson/lesson-files.ts'
import { loadSandboxLabs, readSandboxLabFiles } from '../loading/load-course-folder.ts'
import { parseAndMigrateLabYaml } from '../loading/load-lab.ts'
import type { LabDefinitionWithMigrationReport } from '../migrations/lab/migrate-lab.ts'
import { removedFeatureErrors } from '../migrations/notices.ts'
import { errorsOfAnyLab } from './check-lesson.ts'
import { type CourseCheckContext, type CoursePart, coursePart } from './course-part.ts'
import { labWarnings } from './warnings/content-warnings.ts'

const labErrors = (
  definition: LabDefinitionWithMigrationReport,
  labFile: LabFile,
  labEvaluator: LabEvaluator,
): readonly ContentError[] => [
  ...removedFeatureErrors(labFile.file, definition),
  ...errorsOfAnyLab(resolveLabWithBuiltIns(definition), labEvaluator).map(
    ({ path, message }) => new ContentError(parseAndMigrateLabYaml(labFile).yaml.locate(path), message),
  ),
]

export const sandboxLabsPart = (folder: string, { labEvaluator, bundled }: CourseCheckContext): CoursePart => ({
  ...coursePart('labs', () => {
    const labs = loadSandboxLabs(folder, labEvaluator, { bundled })
    const files = readSandboxLabFiles(folder, bundled)
    return {
      errors: labs.flatMap(({ lab }, index) => labErrors(lab, files[index]!, labEvaluator)),
      warnings: labs.flatMap(({ lab }, index) => labWarnings(lab, files[index]!)),
    }
  }),
  labFiles: () => readSandboxLabFiles(folder, bundled),
})

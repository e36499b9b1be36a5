import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import type { FrontMatter } from '../lesson/front-matter.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'
import type { UnvalidatedLab } from '../migrations/lab/migrate-lab.ts'
import type { YamlFile } from './yaml-file.ts'

/**
 * Adapts a lesson's files for `loadLesson`, hiding the differences between the current and the legacy format. The
 * fields are already in the current format, and the methods are the loading steps that depend on the format.
 */
export interface LessonAdapter {
  readonly frontMatter: FrontMatter
  readonly lab: UnvalidatedLab
  readonly quiz: YamlFile
  /**
   * `LabEvaluator.statisticOfClaim`, except that a legacy lesson gets "(not measured)" if the claim cannot be run or
   * does not hold.
   */
  statisticOfClaim(lab: LabDefinition, claimId: string, statistic: string): number | string
  /** Parses the lesson's Markdown, which starts on line `firstLine` of `file`, into pages. */
  parsePages(text: string, file: string, firstLine: number): readonly Page[]
  /**
   * How a page setting's line begins in `lesson.md`, so that an error can point at that line. For the setting `start`,
   * it is `start:`. In the legacy format, it is always `> lab:`.
   */
  settingPrefix(setting: string): string
  /**
   * Performs the migration steps that need the assembled lesson (see `migratePredictionTexts`), and adds remarks about
   * the migration to the first page. A lesson in the current format is returned unchanged.
   */
  finishMigration(lesson: Lesson): Lesson
}

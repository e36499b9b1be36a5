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
   * Simulates the runs of one of the lab's `claims`, and returns a statistic of them for the prose to quote. For a
   * legacy lesson, it returns "(not measured)" if the claim cannot be run or does not hold.
   */
  measureClaim(lab: LabDefinition, claimId: string, statistic: string): number | string
  /** Parses the lesson's Markdown, which starts on line `firstLine` of `file`, into pages. */
  parsePages(text: string, file: string, firstLine: number): readonly Page[]
  /**
   * The prefix of a page setting's line in `lesson.md`, used to point an error at that line. For `start`, it is
   * `start:`, or `> lab:` in the legacy format.
   */
  settingPrefix(setting: string): string
  /**
   * Performs the migration steps that need the assembled lesson (see `migratePredictionTexts`), and adds remarks about
   * the migration to the first page. A lesson in the current format is returned unchanged.
   */
  finishMigration(lesson: Lesson): Lesson
}

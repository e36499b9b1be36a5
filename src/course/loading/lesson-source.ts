import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import type { FrontMatter } from '../lesson/front-matter.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'
import type { LabSource } from '../migrations/lab/migrate-lab.ts'
import type { YamlFile } from './yaml-file.ts'

/**
 * A lesson in the middle of being loaded, with the differences between the current and the legacy file format hidden.
 * It holds the parts that are already in the current format, and the remaining steps that depend on the format.
 */
export interface LessonSource {
  readonly frontMatter: FrontMatter
  readonly lab: LabSource
  readonly quiz: YamlFile
  /**
   * Returns a statistic for the prose to quote, like `LabRunner.measure`. For a legacy lesson, it returns a placeholder
   * text if the claim's simulation cannot be run or no longer supports the claim.
   */
  measureClaim(lab: LabDefinition, claim: string, statistic: string): number | string
  /** Parses the lesson's Markdown, which starts on line `firstLine` of `file`, into pages. */
  parsePages(text: string, file: string, firstLine: number): readonly Page[]
  /**
   * The text that begins a page setting's line, used to find the line of an error. For example, a page's initial run is
   * given after `start:`, but after `> lab:` in the legacy format.
   */
  settingPrefix(setting: string): string
  /**
   * Completes the migration of a legacy lesson, once its parts are assembled. A lesson in the current format is
   * returned unchanged.
   */
  finishMigration(lesson: Lesson): Lesson
}

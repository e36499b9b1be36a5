import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import type { FrontMatter } from '../lesson/front-matter.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { Page } from '../lesson/page.ts'
import type { LabSource } from '../migrations/lab/migrate-lab.ts'
import type { YamlFile } from './yaml-file.ts'

/**
 * Adapts a lesson's files for `loadLesson`, hiding the differences between the current and the legacy format. The
 * fields are already in the current format, and the methods are the loading steps that depend on the format.
 */
export interface LessonSource {
  readonly frontMatter: FrontMatter
  readonly lab: LabSource
  readonly quiz: YamlFile
  /**
   * Simulates the runs of one of the lab's `claims`, and returns a statistic of them for the prose to quote. A legacy
   * lesson gets a placeholder text if the runs no longer work or now contradict the claim.
   */
  measureClaim(lab: LabDefinition, claimId: string, statistic: string): number | string
  /** Parses the lesson's Markdown, which starts on line `firstLine` of `file`, into pages. */
  parsePages(text: string, file: string, firstLine: number): readonly Page[]
  /**
   * How the line that holds a page's `setting` begins in `lesson.md`, so that an error can point at that line. For
   * `start`, this is `start:`, or `> lab:` in the legacy format.
   */
  settingPrefix(setting: string): string
  /** Makes the last changes to a legacy lesson, which need its pages, lab and quiz. Other lessons are unchanged. */
  finishMigration(lesson: Lesson): Lesson
}

import type { TextFile } from '../loading/read-content-file.ts'

export interface LessonFiles {
  /** `track/lesson`, taken from the folder's path. */
  readonly id: string
  readonly lesson: TextFile
  readonly lab: TextFile
  readonly quiz: TextFile
  readonly puzzle?: TextFile
}

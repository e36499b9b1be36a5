import type { TextFile } from '../loading/read-content-file.ts'

/** The unparsed files of one lesson: `lesson.md`, `lab.yaml`, `quiz.yaml` and, if there is one, `puzzle.yaml`. */
export interface LessonFiles {
  /** `track/lesson`, taken from the folder's path. */
  readonly id: string
  readonly lesson: TextFile
  readonly lab: TextFile
  readonly quiz: TextFile
  readonly puzzle?: TextFile
}

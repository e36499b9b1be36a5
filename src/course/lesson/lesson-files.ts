import type { TextFile } from '../../files/read-content-file.ts'

export interface LabFile extends TextFile {
  /** The `retired.yaml` beside a `lab.yaml`. */
  readonly retired?: TextFile
}

export interface LessonFiles {
  /** `track/lesson`, taken from the folder's path. */
  readonly id: string
  readonly lesson: TextFile
  readonly lab: LabFile
  /** Its text is empty if there is no such file. */
  readonly quiz: TextFile
  readonly puzzle?: TextFile
}

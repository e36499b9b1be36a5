import { join, resolve } from 'node:path'
import { fieldsOf } from '../../engine/kernel/fields-of.ts'
import { memoizeLast } from '../../engine/kernel/memoize-last.ts'
import { ContentError, catchContentError } from '../../files/content-error.ts'
import { findFile } from '../../files/list-files.ts'
import { readContentFile } from '../../files/read-content-file.ts'
import { parseYamlFile, type YamlFile } from '../../files/yaml-file.ts'
import { COURSE_FORMAT } from '../catalogue/course-file.ts'

/** The nearest folder, from this one upwards, that has a `course.yaml`. */
export const courseFolderAround = (folder: string): string | null => {
  if (findFile(folder, 'course.yaml')) return folder
  const parent = join(folder, '..')
  return resolve(parent) === resolve(folder) ? null : courseFolderAround(parent)
}

/** Throws ContentError for a later format, or one in quotes. Any other wrong value is left to the schema. */
export const formatOfCourseFile = ({ value, locate }: YamlFile): number => {
  const { format } = fieldsOf(value)
  if (typeof format === 'string' && /^\d+$/.test(format))
    throw new ContentError(locate(['format']), 'format must be a number; remove the quotes')
  if (typeof format !== 'number' || !Number.isInteger(format) || format < 1) return 1
  if (format <= COURSE_FORMAT) return format
  throw new ContentError(
    locate(['format']),
    `this course has format ${format}, but this netsplit only reads up to ${COURSE_FORMAT}; update netsplit`,
  )
}

/** Every lab of a course asks, and parsing takes far longer than reading. */
const parseCourseFile = memoizeLast(parseYamlFile)

/** Tells a file with a mistake from one that is not ours. */
const NAMES_FORMAT = /^\s*format:\s*["']?\d/m

/**
 * The format of the files in this folder. It is 1 unless a `course.yaml` names another, because a lone lab may lie
 * below an unrelated file of that name. Throws ContentError.
 */
export const courseFormatAround = (folder: string): number => {
  const course = courseFolderAround(folder)
  const content = course === null ? null : catchContentError(() => readContentFile(course, 'course.yaml'))
  if (content === null || content instanceof ContentError) return 1
  const yaml = catchContentError(() => parseCourseFile(content.file, content.text))
  if (!(yaml instanceof ContentError)) return formatOfCourseFile(yaml)
  if (NAMES_FORMAT.test(content.text)) throw yaml
  return 1
}

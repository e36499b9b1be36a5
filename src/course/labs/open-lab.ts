import { basename, dirname } from 'node:path'
import type { Lab } from '../../lab/definition/lab.ts'
import type { ReadLab } from '../first-format/first-format.ts'
import { createLaboratory, labOf } from '../loading/laboratory.ts'
import { type Course, isLabFile } from '../loading/load.ts'
import { findLab } from './labs.ts'

/** A lab in a file of its own. Run codes name it by this file. */
const readLab = async (file: string): Promise<Lab> => {
  const [{ readText }, { parseLab }] = await Promise.all([
    import('../loading/read-text.ts'),
    import('../lesson/parse-lesson.ts'),
  ])
  return labOf(
    parseLab(readText(dirname(file), basename(file)), { id: file, title: basename(file) }, createLaboratory()),
  )
}

/** The lab of this name, or in this file. Throws ContentError. */
export const labNamed = async (course: Course, name: string): Promise<Lab> =>
  isLabFile(name) ? readLab(name) : findLab(course, name)

/** Which parts of a lab in the first format do not run as they are written. */
export const migrationNotices = ({ id, definition }: Lab): readonly string[] => {
  const { migration }: ReadLab = definition
  return (migration?.notes ?? []).flatMap(({ kind, line, says }) =>
    kind === 'display' ? [] : `${id}, line ${line}: ${says}.`,
  )
}

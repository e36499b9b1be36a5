import { basename, dirname } from 'node:path'
import { createLaboratory, labOf } from './course/laboratory.ts'
import { type Course, isLabFile } from './course/load.ts'
import type { Lab } from './lab/definition/lab.ts'
import { findLab } from './labs.ts'

/** A lab in a file of its own. Run codes name it by this file. */
const readLab = async (file: string): Promise<Lab> => {
  const [{ readText }, { parseLab }] = await Promise.all([
    import('./course/parse-course.ts'),
    import('./course/parse-lesson.ts'),
  ])
  return labOf(
    parseLab(readText(dirname(file), basename(file)), { id: file, title: basename(file) }, createLaboratory()),
  )
}

/** The lab of this name, or in this file. Throws ContentError. */
export const openLab = async (course: Course, name: string): Promise<Lab> =>
  isLabFile(name) ? readLab(name) : findLab(course, name)

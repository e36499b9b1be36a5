import type { LabDefinition } from '../../engine/lab/definition/lab-schema.ts'
import { COURSE_FORMAT } from '../catalogue/course-file.ts'
import { readArchive } from './archive.ts'

/**
 * The lab of a bundled lesson, as the last release with that course format had it. Undefined for today's format, and
 * for a lesson that came later. Throws ContentError.
 */
export const archivedBaseOf = (
  id: string,
  format: number,
): { readonly definition: LabDefinition; readonly release: string } | undefined => {
  if (format === COURSE_FORMAT || id.startsWith('atlas/')) return undefined
  const release = readArchive().findLast(({ labs }) => labs.courseFormat === format)
  const definition = release?.labs.definitions.find(lab => lab.id === id)
  return release && definition && { definition, release: release.version }
}
